import type { AuditEntry } from '../../../api/types'
import { actionIcon, actorName, byDay, dayTitle, operationOf } from './lines'
import { activityTexts } from './texts'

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
test('an entry names its operation only by an id', () => {
  const operation = '72b7e1c2-3854-4d70-b268-e57eccfe29e9'
  expect([operationOf({ operation }), operationOf({ operation: 'x' }), operationOf(null)]).toEqual([
    operation,
    null,
    null,
  ])
})
test.each([
  ['service.install', 'plus'],
  ['service.uninstall', 'trash'],
  ['service.reveal_credentials', 'key'],
  ['other.thing', 'clock'],
])('the icon of %s', (action, icon) => {
  expect(actionIcon(action)).toBe(icon)
})
