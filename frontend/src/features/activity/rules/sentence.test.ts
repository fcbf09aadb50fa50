import type { AuditEntry } from '../../../api/types'
import { actionIcon, actionText, actorName, byDay, dayTitle, detailText, operationOf } from './sentence'
import { actionTexts, activityTexts } from './texts'

test.each([
  ['service.install', 'Install'],
  ['cluster.register', actionTexts['cluster.register']],
  ['member.add', 'Add'],
  ['backup.make_now', 'Make now'],
])('%s is worded as %s', (action, words) => {
  expect(actionText(action)).toBe(words)
})
test('the actor is a person, otherwise Anywhere', () => {
  expect([actorName({ actor: { email: 'a@b.example' } }), actorName({ actor: null })]).toEqual([
    'a@b.example',
    'Anywhere',
  ])
})

const entry = (id: string, at: string, more: Partial<AuditEntry> = {}): AuditEntry => ({
  id,
  at,
  actor: { email: 'mira@tern.example' },
  action: 'service.change',
  subject: { type: 'service', id, name: id },
  detail: {},
  ...more,
})

test('days keep the order of the entries', () => {
  const days = byDay([
    entry('3', '2026-11-21T10:00:00'),
    entry('2', '2026-11-21T09:00:00'),
    entry('1', '2026-11-20T09:00:00'),
  ])
  expect(days.map((day) => day.lines.map((line) => line.entry.id))).toEqual([['3', '2'], ['1']])
  const now = Date.parse('2026-11-21T12:00:00')
  expect(days.map((day) => dayTitle(day.key, now))).toEqual([activityTexts.today, activityTexts.yesterday])
})
test('consecutive entries name their actor once, and identical ones collapse into one line', () => {
  const same = { subject: { type: 'service', id: 's', name: 's' }, action: 'service.reveal_credentials' }
  const [day] = byDay([
    entry('5', '2026-11-21T10:00:00', same),
    entry('4', '2026-11-21T09:30:00', same),
    entry('3', '2026-11-21T09:00:00', same),
    entry('2', '2026-11-21T08:00:00'),
    entry('1', '2026-11-21T07:00:00', { actor: null }),
  ])
  expect(day?.lines.map((line) => [line.entry.id, line.times, line.since.slice(11, 16), line.actor])).toEqual([
    ['5', 3, '09:00', 'mira@tern.example'],
    ['2', 1, '08:00', null],
    ['1', 1, '07:00', 'Anywhere'],
  ])
})
test('the detail omits ids and does not repeat the verb', () => {
  const operation = '72b7e1c2-3854-4d70-b268-e57eccfe29e9'
  expect(detailText({ cluster: 'prod-eu', operation, summary: 'Install Valkey 1.0.0', digest: 'a77c' })).toBe(
    `Valkey 1.0.0 ${activityTexts.onCluster('prod-eu')}`,
  )
  expect(detailText({ cluster: 'prod-eu', summary: 'Scale brokers from 3 to 5' })).toBe(
    `brokers from 3 to 5 ${activityTexts.onCluster('prod-eu')}`,
  )
  expect([
    detailText({ summary: 'Uninstall' }),
    detailText({ summary: 'Apply again' }),
    detailText({ summary: 'Uninstall and delete the data' }),
  ]).toEqual(['', '', 'and delete the data'])
  expect([operationOf({ operation }), operationOf({ operation: 'x' }), operationOf(null)]).toEqual([
    operation,
    null,
    null,
  ])
  expect(
    detailText({
      version: '18.6',
      plan: 'small',
      operation_id: 'x',
      id: 'y',
      delete_data: true,
      values: { a: 1 },
      note: '',
    }),
  ).toBe('version 18.6, plan small, delete data')
  expect([detailText('renamed from a'), detailText(null), detailText([1])]).toEqual(['renamed from a', '', ''])
})
test.each([
  ['service.install', 'plus'],
  ['service.uninstall', 'trash'],
  ['service.reveal_credentials', 'key'],
  ['other.thing', 'clock'],
])('the icon of %s', (action, icon) => {
  expect(actionIcon(action)).toBe(icon)
})
