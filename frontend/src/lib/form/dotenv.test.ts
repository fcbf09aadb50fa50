import { readFileSync } from 'node:fs'
import { parseDotenv } from './dotenv'

// The command line's reader is tested with the same files.
const files = JSON.parse(readFileSync('../tests/support/dotenv_files.json', 'utf8')) as {
  text: string
  variables?: Record<string, string>
  badLine?: number
}[]

test.each(files)('$text is read as by the command line', ({ text, variables, badLine }) => {
  expect(parseDotenv(text)).toEqual(variables ? Object.entries(variables) : badLine)
})

test('a name alone is an empty variable where that is allowed', () => {
  expect(parseDotenv('KEPT\nNEW=1', { allowsBareNames: true })).toEqual([
    ['KEPT', ''],
    ['NEW', '1'],
  ])
})
