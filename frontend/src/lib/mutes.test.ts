import { expect, test } from 'vitest'
import type { Mute } from '../api/types'
import { muteEndError, muteOf, muteScopeText, toLocalField, tomorrowMorning } from './mutes'
import { sharedTexts } from './texts'

const mute: Mute = {
  id: 'm1',
  until: '2026-11-21T22:00:00Z',
  reason: '',
  severity: [],
  cluster: null,
  service: null,
  package: '',
  created_by: null,
  created_at: '2026-11-21T14:00:00Z',
}
const now = new Date(2026, 10, 21, 14, 30).getTime()

test.each<[Partial<Mute>, string]>([
  [{}, 'Everything'],
  [{ service: 's1' }, 'cache'],
  [{ cluster: 'c1' }, 'Everything on prod'],
  [{ package: 'kafka', cluster: 'c1', severity: ['warning', 'info'] }, 'Every kafka on prod, warning and info only'],
])('a mute of %j is described as "%s"', (part, words) => {
  expect(muteScopeText({ ...mute, ...part }, (id) => ({ s1: 'cache', c1: 'prod' })[id])).toBe(words)
})

test('the mute of a service is the longest one that covers all its alerts', () => {
  const service = { id: 's1', cluster: { id: 'c1' }, package: { name: 'kafka' } } as Parameters<typeof muteOf>[0]
  const longer = { ...mute, id: 'm2', cluster: 'c1', until: '2026-11-22T22:00:00Z' }
  const others = [
    { ...longer, id: 'm3', cluster: 'c2', until: '2026-12-01T00:00:00Z' },
    { ...longer, id: 'm4', severity: ['warning' as const], until: '2026-12-01T00:00:00Z' },
  ]
  expect(muteOf(service, [mute, longer, ...others])?.id).toBe('m2')
  expect(muteOf(service, others)).toBeNull()
})

test('a mute ends in the future, within 90 days', () => {
  expect(toLocalField(tomorrowMorning(now))).toBe('2026-11-22T08:00')
  expect(muteEndError(tomorrowMorning(now), now)).toBe('')
  expect(muteEndError(now - 1, now)).toBe(sharedTexts.muteEndsInPast)
  expect(muteEndError(now + 91 * 86_400_000, now)).toBe(sharedTexts.muteTooLong(90))
})
