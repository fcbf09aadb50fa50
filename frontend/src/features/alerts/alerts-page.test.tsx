import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import type { Alert } from '../../api/types'
import { sharedTexts } from '../../lib/texts'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, type Call, listOf, problem, session } from '../../test/server'
import { alertTexts } from './rules/texts'

const failed: Alert = {
  id: 'a1',
  state: 'open',
  severity: 'critical',
  source: 'health',
  code: 'pods_crash',
  title: 'cache has failed',
  detail: 'Its pod crashes again and again.',
  next: 'Raise the memory limit.',
  cluster: { id: 'c1', name: 'production' },
  service: { id: 's1', name: 'cache', package: 'valkey' },
  page: '',
  link: '',
  affected: [],
  affected_count: 0,
  started_at: '2026-11-21T14:00:00Z',
  resolved_at: null,
  changed_at: '2026-11-21T14:00:00Z',
  acknowledged_at: null,
  acknowledged_by: null,
  muted_until: null,
  unsteady: false,
  metrics: null,
}
const away: Alert = {
  ...failed,
  id: 'a2',
  severity: 'warning',
  title: 'production cannot be reached',
  service: null,
  affected: [{ id: 's2', name: 'orders-db' }],
  affected_count: 3,
}
const over: Alert = {
  ...failed,
  id: 'a3',
  state: 'resolved',
  title: 'clicks was degraded',
  resolved_at: '2026-11-21T15:00:00Z',
}
const notice = {
  channel: { id: 'k1', name: 'On call', kind: 'webhook' },
  event: 'opened',
  state: 'delivered',
  created_at: '2026-11-21T14:00:00Z',
  delivered_at: '2026-11-21T14:00:01Z',
  error: '',
}
const channel = { id: 'k1', name: 'On call', kind: 'webhook', enabled: true }

function portal(open: Alert[], resolved: Alert[] = [], channels: unknown[] = [channel]) {
  for (const alert of open)
    answer('get', `alerts/${alert.id}/`, {
      ...alert,
      notices: [
        notice,
        { ...notice, channel: { ...notice.channel, id: 'k2', name: 'Chat' }, state: 'failed', error: 'No answer.' },
      ],
    })
  answer('get', 'organizations/tern/mutes/', listOf([]))
  answer('get', 'organizations/tern/channels/', listOf(channels))
  return answer('get', 'organizations/tern/alerts/', ({ url }: Call) =>
    listOf(url.searchParams.get('state') === 'resolved' ? resolved : open),
  )
}

test('open alerts show cause, fix, service and notices, worst first; resolved ones come last', async () => {
  portal([away, failed], [over])
  renderAt('/o/tern/inbox')
  const critical = await screen.findByRole('region', { name: 'Critical' })
  expect(critical).toHaveTextContent('Its pod crashes again and again.Raise the memory limit.')
  expect(within(critical).getByRole('link', { name: 'cache' })).toHaveAttribute('href', '/o/tern/services/s1')
  expect(await within(critical).findByText((text) => text.startsWith(alertTexts.sent('On call')))).toBeInTheDocument()
  expect(within(critical).getByText(alertTexts.notSent('Chat', 'No answer.'))).toBeInTheDocument()
  const warning = screen.getByRole('region', { name: 'Warning' })
  expect(warning).toHaveTextContent(/orders-db\D+2\b/)
  expect(screen.getAllByRole('heading', { level: 2 }).map((heading) => heading.textContent)).toEqual([
    'Critical',
    'Warning',
    'Resolved',
  ])
  expect(screen.getByRole('region', { name: 'Resolved' })).toHaveTextContent('clicks was degraded')
  expect(await violations()).toEqual([])
})

test('the alert of a package rule leads to the metrics of that time', async () => {
  const metrics = { from: '2026-11-21T13:18:00Z', to: '2026-11-21T14:18:00Z' }
  portal([{ ...failed, source: 'package', metrics }])
  renderAt('/o/tern/inbox')
  const link = await screen.findByRole('link', { name: 'Metrics at that time' })
  const address = new URL((link as HTMLAnchorElement).href)
  expect(address.pathname).toBe('/o/tern/services/s1/metrics')
  expect(Object.fromEntries(address.searchParams)).toEqual(metrics)
  expect(screen.getByText(alertTexts.fromPackage, { exact: false })).toBeInTheDocument()
})

test('an alert of an Alertmanager says so, and leads to its rule', async () => {
  portal([{ ...failed, source: 'alertmanager', service: null, cluster: null, link: 'http://prometheus:9090/graph' }])
  renderAt('/o/tern/inbox')
  expect(await screen.findByText((text) => text.includes(alertTexts.fromAlertmanager))).toBeInTheDocument()
  expect(screen.getByRole('link', { name: 'Open its rule' })).toHaveAttribute('href', 'http://prometheus:9090/graph')
})

test('an alert can be acknowledged and unacknowledged', async () => {
  portal([failed])
  const calls = answer('post', 'alerts/a1/acknowledge/', failed)
  const { user } = renderAt('/o/tern/inbox')
  const acknowledge = await screen.findByRole('button', { name: 'Acknowledge cache has failed' })
  portal([{ ...failed, acknowledged_at: '2026-11-21T14:05:00Z', acknowledged_by: 'mira@tern.example' }])
  await user.click(acknowledge)
  expect(await screen.findByText(alertTexts.acknowledged('mira@tern.example'))).toBeInTheDocument()
  await user.click(screen.getByRole('button', { name: 'Unacknowledge: cache has failed' }))
  await waitFor(() => expect(calls.map((call) => call.body)).toEqual([{ acknowledged: true }, { acknowledged: false }]))
})

test('a mute targets the service of the alert, otherwise its cluster, and can be undone', async () => {
  portal([failed, away])
  const made = answer('post', 'organizations/tern/mutes/', { id: 'm1', until: '2026-11-21T22:00:00Z' }, 201)
  const ended = answer('delete', 'mutes/m1/', null, 204)
  const { user } = renderAt('/o/tern/inbox')
  const before = Date.now()
  await user.click(await screen.findByRole('button', { name: 'Mute cache' }))
  await user.click(await screen.findByRole('menuitem', { name: 'For 8 hours' }))
  await waitFor(() => expect(made[0]?.body).toMatchObject({ service: 's1' }))
  const until = Date.parse((made[0] as { body: { until: string } }).body.until)
  expect(Math.round((until - before) / 3_600_000)).toBe(8)
  await user.click(await screen.findByRole('button', { name: 'Undo' }))
  await waitFor(() => expect(ended).toHaveLength(1))
  await user.click(screen.getByRole('button', { name: 'Mute cluster production' }))
  await user.click(await screen.findByRole('menuitem', { name: 'Until a date…' }))
  const dialog = await screen.findByRole('dialog', { name: 'Mute alerts of production' })
  await user.clear(within(dialog).getByLabelText('Until'))
  await user.click(within(dialog).getByRole('button', { name: 'Mute' }))
  expect(await within(dialog).findByText(sharedTexts.muteWithoutEnd)).toBeInTheDocument()
  await user.type(within(dialog).getByLabelText('Until'), '2001-01-01T08:00')
  await user.click(within(dialog).getByRole('button', { name: 'Mute' }))
  expect(await within(dialog).findByText(sharedTexts.muteEndsInPast)).toBeInTheDocument()
  expect(made).toHaveLength(1)
})

test('the filters are kept in the URL and sent to the API', async () => {
  const calls = portal([failed])
  const { user, search } = renderAt('/o/tern/inbox?service=s1')
  await user.click(await screen.findByRole('button', { name: 'Severity' }))
  await user.click(await screen.findByRole('menuitemcheckbox', { name: 'Critical' }))
  await waitFor(() => expect(search()).toEqual({ severity: 'critical', service: 's1' }))
  await waitFor(() =>
    expect(calls.at(-1)?.url.search).toMatch(/^\?state=(open|resolved)&severity=critical&service=s1$/),
  )
})

test('without alerts the page shows the channels, or offers to add one', async () => {
  portal([], [], [])
  const { user, unmount, path } = renderAt('/o/tern/inbox')
  expect(await screen.findByText(sharedTexts.allRunning)).toBeInTheDocument()
  answer('get', 'organizations/tern/channel-kinds/', [{ kind: 'webhook', available: true, reason: '' }])
  await user.click(await screen.findByRole('link', { name: 'Add a channel' }))
  expect(await screen.findByRole('dialog', { name: 'Add a channel' })).toBeInTheDocument()
  expect(path()).toBe('/o/tern/settings/channels')
  unmount()
  portal([], [], [channel])
  renderAt('/o/tern/inbox')
  expect(await screen.findByText(alertTexts.sentTo(['On call']))).toBeInTheDocument()
})

test('a viewer sees alerts and cannot act on them', async () => {
  portal([failed])
  const viewer = { slug: 'tern', name: 'Tern Logistics', role: 'viewer' }
  answer('get', 'auth/session/', { ...session, user: { ...session.user, organizations: [viewer] } })
  renderAt('/o/tern/inbox')
  expect(await screen.findByText('cache has failed')).toBeInTheDocument()
  expect(screen.getByText(alertTexts.whoMayAct)).toBeInTheDocument()
  expect(screen.queryByRole('button', { name: /Acknowledge|Mute/ })).not.toBeInTheDocument()
})

test('a refusal is shown instead of the list', async () => {
  portal([])
  answer('get', 'organizations/tern/alerts/', problem('portal.busy', 'The portal is busy', 'Try again.'), 400)
  renderAt('/o/tern/inbox')
  expect(await screen.findByText('The portal is busy')).toBeInTheDocument()
  expect(screen.queryByText(sharedTexts.allRunning)).not.toBeInTheDocument()
})

test('approvals and sign-offs are listed with the alerts, and one badge counts them all', async () => {
  const item = (title: string, href: string) => ({
    kind: 'approval',
    title,
    detail: '',
    since: null,
    action: { label: 'Review', href },
  })
  answer('get', 'organizations/tern/overview/', {
    needs_attention: [],
    recent: [],
    counts: {},
    open_alerts: { critical: 1, warning: 2 },
    waiting: [
      item('Install db waits for approval', '/o/tern/inbox/approvals?request=r1'),
      item('Version 4 of prices waits for sign-off', '/o/tern/services/s1/versions'),
    ],
  })
  renderAt('/o/tern/alerts')
  const links = await screen.findAllByRole('link', { name: /^Review/ })
  expect(links.map((link) => link.getAttribute('href'))).toEqual([
    '/o/tern/inbox/approvals?request=r1',
    '/o/tern/services/s1/versions',
  ])
  expect(screen.getByRole('navigation', { name: 'Main' })).toHaveTextContent('Inbox5')
})
