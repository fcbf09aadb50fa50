import { expect, test } from 'vitest'
import type { LogContainer } from '../../../../api/types'
import { asText } from './buffer'
import { matcher, nextMatch, splitByMatch } from './search'
import { emptyTexts, lineTime, logTexts, shortPod, sourceName } from './texts'
import { initialLines, logQuery, readLogView, shownContainers, startAt } from './view'

const container = (more: Partial<LogContainer>): LogContainer => ({
  pod: 'db-0',
  container: 'db',
  state: 'running',
  reason: '',
  restarts: 0,
  failing: false,
  has_previous: false,
  message: '',
  ...more,
})

test('a search is literal and case-insensitive', () => {
  expect(matcher('a.b(')('x A.B( y')).toBe(true)
  expect(matcher('a.b(')('axb(')).toBe(false)
  expect(matcher('')('anything')).toBe(false)
  const again = matcher('x')
  expect([again('x'), again('x')]).toEqual([true, true])
})

test('a line is split at its matches', () => {
  expect(splitByMatch('Error: no error', 'error')).toEqual([
    { text: 'Error', isMatch: true },
    { text: ': no ', isMatch: false },
    { text: 'error', isMatch: true },
  ])
  expect(splitByMatch('<b>', '')).toEqual([{ text: '<b>', isMatch: false }])
  expect(splitByMatch('', 'x')).toEqual([{ text: '', isMatch: false }])
  const long = splitByMatch('a'.repeat(5000), 'a')
  expect(long.length).toBeLessThan(500)
  expect(long.map((piece) => piece.text).join('')).toHaveLength(5000)
})

test('navigation through the matches wraps around', () => {
  const matches = [3, 7, 9]
  expect([nextMatch(matches, null, 1), nextMatch(matches, null, -1)]).toEqual([9, 9])
  expect([nextMatch(matches, 7, 1), nextMatch(matches, 7, -1)]).toEqual([9, 3])
  expect([nextMatch(matches, 9, 1), nextMatch(matches, 3, -1)]).toEqual([3, 9])
  expect(nextMatch(matches, 5, 1)).toBe(7)
  expect(nextMatch([], null, 1)).toBeUndefined()
})

test('valid URL parameters are parsed and invalid ones are dropped', () => {
  const at = '2026-12-23T15:40:01.123456789Z'
  expect(readLogView({ pod: 'db-0,db-1', level: 'error', previous: true, since: '15m', q: 404, at })).toEqual({
    pod: 'db-0,db-1',
    level: 'error',
    previous: true,
    since: '15m',
    q: '404',
    at,
  })
  expect(readLogView({ since: 'yesterday', at: 'now', previous: 'yes', other: 1, q: '' })).toEqual({})
})

test('the query requests the newest lines, a time range, or the lines before a linked line', () => {
  expect(logQuery({}, startAt(undefined))).toMatchObject({ limit: initialLines, since: undefined, q: undefined })
  expect(logQuery({ since: '1h', q: 'x' }, startAt(undefined))).toMatchObject({
    limit: 10_000,
    since: '1h',
    q: undefined,
  })
  expect(logQuery({ q: 'x', only: true, pod: 'a,b' }, startAt(undefined))).toMatchObject({ q: 'x', pod: ['a', 'b'] })
  expect(logQuery({ since: '1h' }, startAt('2026-12-23T15:40:01.123456789Z'))).toMatchObject({
    since: '2026-12-23T15:39:01Z',
    limit: undefined,
  })
})

test('the containers shown are those of the chosen pods and names', () => {
  const all = [container({}), container({ pod: 'db-1' }), container({ container: 'metrics' })]
  expect(shownContainers(all, {})).toHaveLength(3)
  expect(shownContainers(all, { pod: 'db-0', container: 'db' })).toEqual([all[0]])
})

test('pod names are shortened, and times of today omit the date', () => {
  expect([
    shortPod('orders-db-0', 'orders-db'),
    shortPod('orders-db-proxy-1', 'orders-db'),
    shortPod('other-0', 'orders-db'),
  ]).toEqual(['orders-db-0', 'proxy-1', 'other-0'])
  const now = new Date(2026, 11, 23, 16).getTime()
  const time = new Date(2026, 11, 23, 14, 2, 9, 123).toISOString().replace('Z', '456789Z')
  expect(lineTime(time, now)).toBe('14:02:09.123')
  expect(lineTime(time, now + 86_400_000)).toBe('23 Dec 14:02:09.123')
  expect(lineTime('', now)).toBe('')
})

test('copied text includes the source of each line', () => {
  const source = { pod: 'db-0', container: 'db', number: 0 }
  expect(
    asText([
      { seq: 0, time: 'T', source, level: '', text: 'ready' },
      { seq: 1, time: '', source: null, level: '', text: '5 lines left out here.' },
    ]),
  ).toBe('T db-0/db ready\n[5 lines left out here.]\n')
})

test('an empty log says why', () => {
  expect(emptyTexts([]).title).toBe(logTexts.nothingStarted)
  expect(emptyTexts([container({ state: 'waiting', message: 'Not started yet: ContainerCreating.' })])).toEqual({
    title: logTexts.notStarted,
    text: 'Not started yet: ContainerCreating.',
  })
  expect(emptyTexts([container({ state: 'waiting' }), container({})]).title).toBe(logTexts.noLines)
})

test('a long name of a pod keeps its beginning and its end', () => {
  const source = { pod: 'orders-create-topics-5f6d7c8b9a-x7k2p', container: 'setup' }
  expect(sourceName(source, 'orders', false)).toBe('create-topics…-x7k2p')
})
