import { expect, test } from 'vitest'
import { changedSettings, parseSettings } from './topic-settings'

test('settings are read as people type them', () => {
  expect(parseSettings(' retention.ms = -1\r\n\ncleanup.policy=compact,delete')).toEqual({
    'retention.ms': '-1',
    'cleanup.policy': 'compact,delete',
  })
  expect(parseSettings('')).toEqual({})
})

test.each(['retention.ms', 'retention.ms=\nflush.ms=1', 'a=1,b=2', 'a: 1'])('%j is refused', (text) => {
  expect(parseSettings(text)).toBeUndefined()
})

test('a change has only what differs', () => {
  expect(changedSettings({ a: '1', b: '2', c: '3' }, { a: '1', b: '4', d: '5' })).toEqual({ b: '4', c: null, d: '5' })
})
