import type { Deployment, Revision } from '../../../../api/types'
import { historyOf } from './history'

const at = (minute: number) => `2026-01-01T00:0${minute}:00Z`
const revision = (number: number, minute: number, status: string, changed: string[] = []) =>
  ({
    revision: number,
    at: at(minute),
    operation_id: `o${minute}`,
    status,
    summary: 'Change values',
    changed,
  }) as Revision
const build = (number: number, minute: number, state: string) =>
  ({ id: `b${number}`, number, message: 'Fix', created_at: at(minute), operation: `o${minute}`, state }) as Deployment

const revisions = [
  revision(3, 4, 'failed', ['env.A', 'secrets.A', 'env.B', 'command', 'port']),
  revision(2, 2, 'superseded', ['env.A']),
  revision(1, 1, 'superseded'),
]
const builds = [build(3, 5, 'building'), build(2, 3, 'failed'), build(1, 1, 'live')]

test('builds and revisions are one list, in which the last revision that worked is live', () => {
  const entries = historyOf({ rows: revisions, hasMore: false }, { rows: builds, hasMore: false })
  expect(entries.map((one) => [one.title, one.state, one.revision?.revision])).toEqual([
    ['#3 Fix', 'building', undefined],
    ['Change A, B, command and 1 more', 'failed', 3],
    ['#2 Fix', 'failed', undefined],
    ['Change A', 'live', 2],
    ['#1 Fix', 'superseded', 1],
  ])
})

test('the list ends where one of its parts has a further page', () => {
  const entries = historyOf({ rows: revisions.slice(0, 1), hasMore: true }, { rows: builds, hasMore: false })
  expect(entries.map((one) => one.at)).toEqual([at(5), at(4)])
})
