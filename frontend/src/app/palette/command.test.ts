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
])('"%s" is as close to the dark theme as %s', (text, expected) => {
  expect(matchRank(command('Dark theme', ['dark'], 'How it looks'), text)).toBe(expected)
})

test('an exact command goes before everything that was found', () => {
  const found = [command('Install Darkroom'), command('darkness')]
  expect(
    matchingCommands([command('Home'), command('Dark theme', ['dark'])], found, 'dark').map((each) => each.label),
  ).toEqual(['Dark theme', 'darkness', 'Install Darkroom'])
})

test('what the portal found by other words comes last, and nothing comes twice', () => {
  const kafka = command('Kafka', [], 'Streams')
  expect(matchingCommands([kafka], [kafka, command('Valkey')], 'streams').map((each) => each.label)).toEqual([
    'Kafka',
    'Valkey',
  ])
})

test('without a text everything is offered in its order', () => {
  expect(matchingCommands([command('b'), command('a')], [], ' ').map((each) => each.label)).toEqual(['b', 'a'])
})
