import { expect, test } from 'vitest'
import type { Channel, Notice } from '../../../api/types'
import { severityLabels } from '../../../lib/severities'
import { draftOf, formErrors, formOf, routeText } from './channel'
import { readAlertFilters } from './filters'
import { lastNotices } from './notices'
import { alertTexts } from './texts'

const channel: Channel = {
  id: 'k1',
  name: 'Team',
  kind: 'email',
  enabled: true,
  settings: { to: ['a@example.com', 'b@example.com'] },
  secrets_set: [],
  secrets_version: 'v1',
  severities: [],
  clusters: ['c1', 'c2'],
  packages: [],
  labels: {},
  quiet_hours: { from: '22:00', to: '07:00', time_zone: 'Europe/Berlin' },
  failing_since: null,
  last_error: '',
  last_delivered_at: null,
}

test('a channel round-trips through its form unchanged', () => {
  const form = formOf(channel, 'webhook')
  expect(form.settings.to).toBe('a@example.com, b@example.com')
  expect(draftOf(form)).toEqual({
    name: 'Team',
    settings: { to: ['a@example.com', 'b@example.com'] },
    severities: [],
    clusters: ['c1', 'c2'],
    packages: [],
    labels: {},
    quiet_hours: channel.quiet_hours,
  })
})

test('missing and invalid values are reported by field; a stored secret is not missing', () => {
  const of = (kind: Channel['kind'], settings: Record<string, string>, secretsSet: string[] = []) =>
    Object.keys(formErrors({ ...formOf(null, kind), name: 'x', settings }, secretsSet))
  expect(of('slack', {})).toEqual(['url'])
  expect(of('slack', {}, ['url'])).toEqual([])
  expect(of('webhook', { url: 'example.com' })).toEqual(['url'])
  expect(of('email', { to: 'a@example.com; nobody' })).toEqual(['to'])
  expect(of('telegram', { token: 't' })).toEqual(['chat'])
  expect(of('alertmanager', { url: 'http://am:9093' })).toEqual([])
  expect(Object.keys(formErrors({ ...formOf(channel, 'email'), severities: [] }, []))).toEqual(['severities'])
})

test('the list describes which alerts a channel receives', () => {
  expect(routeText(channel)).toBe(
    `${alertTexts.allAlerts}, ${alertTexts.clusters(2)}, ${alertTexts.quiet('22:00', '07:00', 'Europe/Berlin')}`,
  )
  expect(
    routeText({ ...channel, severities: ['critical'], clusters: [], packages: ['kafka'], quiet_hours: null }),
  ).toBe(`${severityLabels.critical}, ${alertTexts.packages(1)}`)
})

test('the URL keeps only known filters', () => {
  expect(readAlertFilters({ severity: 'critical,loud', cluster: 'c1', state: 'x', service: '' })).toEqual({
    severity: 'critical',
    cluster: 'c1',
  })
})

test('only the latest notice of each channel is kept', () => {
  const notice = (id: string, state: Notice['state']) => ({ channel: { id }, state }) as Notice
  const notices = [notice('k1', 'failed'), notice('k2', 'delivered'), notice('k1', 'waiting')]
  expect(lastNotices(notices).map(({ channel, state }) => [channel.id, state])).toEqual([
    ['k1', 'waiting'],
    ['k2', 'delivered'],
  ])
})
