import { expect, test } from 'vitest'
import { type Command, matchingCommands, matchRank } from './command'

const command = (label: string, names: string[] = [], hint = ''): Command => ({
  id: label,
  label,
  hint,
  icon: 'play',
  names,
})

test.each([
  ['dark', 0],
  ['Dark  Theme', 0],
  ['da', 1],
  ['theme dark', 2],
  ['look', 3],
  ['dark kafka', null],
])('"%s" matches the dark theme command with rank %s', (text, expected) => {
  expect(matchRank(command('Dark theme', ['dark'], 'How it looks'), text)).toBe(expected)
})

test('an exact command ranks before all search results', () => {
  const found = [command('Install Darkroom'), command('darkness')]
  expect(
    matchingCommands([command('Home'), command('Dark theme', ['dark'])], found, 'dark').map((each) => each.label),
  ).toEqual(['Dark theme', 'darkness', 'Install Darkroom'])
})

test('server results that match by other words come last, without duplicates', () => {
  const kafka = command('Kafka', [], 'Streams')
  expect(matchingCommands([kafka], [kafka, command('Valkey')], 'streams').map((each) => each.label)).toEqual([
    'Kafka',
    'Valkey',
  ])
})

test('an empty query lists all commands in order', () => {
  expect(matchingCommands([command('b'), command('a')], [], ' ').map((each) => each.label)).toEqual(['b', 'a'])
})
