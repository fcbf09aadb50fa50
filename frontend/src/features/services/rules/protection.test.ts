import type { Backups, Protection, Updates } from '../../../api/types'
import { dailySchedule, dailyTime } from '../backups/rules/schedule'
import { alertsSafeguard, backupsSafeguard, failoverSafeguard, updatesSafeguard } from './protection'
import { protectionTexts } from './texts'

const nothing: Protection = {
  backups: null,
  volume_backups: { state: 'unsupported', detail: '', schedule: '', last_at: null },
  failover: null,
  has_volumes: true,
  alert_channels: 0,
}

test.each([
  [null, 'degraded', undefined],
  [{ state: 'off' }, 'degraded', 'enable-backups'],
  [{ state: 'on_demand', last_at: null }, 'degraded', 'back-up'],
  [{ state: 'on_demand', last_at: '2026-11-20T03:00:00Z' }, 'suspended', 'back-up'],
  [{ state: 'scheduled', schedule: '0 3 * * *' }, 'healthy', undefined],
])('backups %j are %s', (backups, verdict, fix) => {
  const shown = backupsSafeguard({ ...nothing, backups: backups as Backups | null }, String)
  expect([shown.verdict, shown.fix]).toEqual([verdict, fix])
  expect(shown.word === protectionTexts.noBackups).toBe(verdict === 'degraded')
})

test('the failover test is offered unless replicas are missing', () => {
  const fix = (can_scale: boolean, canTest: boolean) =>
    failoverSafeguard({ ...nothing, failover: { state: 'automatic', summary: '', can_scale } }, canTest).fix
  expect([fix(false, true), fix(false, false), fix(true, true)]).toEqual(['test-failover', undefined, 'scale'])
})

test('only automatic failover counts as protection', () => {
  const verdicts = (['automatic', 'manual', 'none'] as const).map(
    (state) => failoverSafeguard({ ...nothing, failover: { state, summary: '', can_scale: false } }).verdict,
  )
  expect([...verdicts, failoverSafeguard(nothing).verdict]).toEqual(['healthy', 'suspended', 'suspended', 'unknown'])
})

test('alerts need a channel, no mute, and monitoring for their rules', () => {
  const cases = [
    alertsSafeguard(0, true, 'ready'),
    alertsSafeguard(1, true, 'ready'),
    alertsSafeguard(1, false, 'not_installed'),
    alertsSafeguard(1, false, 'ready'),
  ]
  expect(cases.map(({ fix }) => fix)).toEqual(['add-channel', 'unmute', 'monitoring', undefined])
})

test('automatic updates that cannot run are not called on', () => {
  const updates: Updates = {
    automatic: true,
    level: 'rollouts',
    window: null,
    watch_minutes: 15,
    backup: '',
    policy: null,
    allowed_by: null,
    managed: null,
    problem: '',
    last: null,
  }
  const cases = [updates, { ...updates, problem: 'Nobody allows it.' }, { ...updates, automatic: false }]
  expect(cases.map((each) => updatesSafeguard(each, undefined).verdict)).toEqual(['healthy', 'degraded', 'suspended'])
})

test('a daily schedule is a time of day', () => {
  expect(['5 3 * * *', '0 3 * * 1', '0 */6 * * *'].map(dailyTime)).toEqual(['03:05', '', ''])
  expect(dailySchedule('03:05')).toBe('5 3 * * *')
})
