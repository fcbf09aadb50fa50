import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import type { MetricPanel, Metrics, Monitoring } from '../../../api/types'
import { violations } from '../../../test/axe'
import { renderAt } from '../../../test/render'
import { answer, listOf, session } from '../../../test/server'
import { service } from '../../../test/service'
import { metricTexts } from './rules/texts'

const address = '/o/tern/services/s1/metrics'
const GiB = 1024 ** 3
const start = Math.floor(Date.now() / 1000) - 90
const cpu: MetricPanel = {
  id: 'cpu',
  title: 'CPU',
  help: 'Cores in use.',
  kind: 'line',
  unit: 'cores',
  series: [
    { label: 'orders-0', values: [0.1, null, 0.2, 0.3], limit: false },
    { label: 'Limit for each pod', values: [1, 1, 1, 1], limit: true },
  ],
  problem: '',
}
const metrics: Metrics = {
  state: 'ready',
  detail: '',
  source: 'prometheus in namespace monitoring',
  from: new Date(start * 1000).toISOString(),
  to: new Date((start + 90) * 1000).toISOString(),
  step: 30,
  hint: null,
  times: [start, start + 30, start + 60, start + 90],
  panels: [cpu, { ...cpu, id: 'commits', title: 'Commits', series: [], problem: 'The query took too long.' }],
  marks: [{ time: start + 30, kind: 'operation', title: 'Scaled to 3', severity: 'info', operation: 'o1' }],
  now: {
    cpu: { used: 0.3, requested: 0.5, limit: 1 },
    memory: { used: GiB, requested: GiB, limit: 2 * GiB },
    restarts: 0,
    volumes: [],
  },
}

// Under load, importing uPlot and the page can take longer than a test's timeout.
beforeAll(async () => {
  await import('./metrics-page')
}, 60_000)

beforeEach(() => {
  // jsdom has no canvas: stub uPlot's drawing calls with no-ops.
  const nothing = new Proxy({}, { get: () => () => ({ width: 10 }), set: () => true })
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(nothing as never)
  vi.stubGlobal('Path2D', new Proxy(class {}, { construct: () => nothing }))
  answer('get', 'services/s1/', service)
  answer('get', 'services/s1/procedures/', { results: [] })
  answer('get', 'services/s1/pages/', { results: [], refusal: '' })
  answer('get', 'services/s1/connect/', { endpoints: [], credential_keys: [], snippets: [], domain: null })
})
afterEach(() => {
  vi.restoreAllMocks()
})

const panel = (name: string) => screen.findByRole('region', { name })

test('a panel shows the current, minimum and maximum values, and an error stays in its panel', async () => {
  answer('get', 'services/s1/metrics/', metrics)
  renderAt(address)
  expect(await panel('CPU')).toHaveTextContent(`0.3 cores. ${metricTexts.range('0.1 cores', '0.3 cores')}`)
  expect(await panel('Commits')).toHaveTextContent('The query took too long.')
  expect(screen.getByRole('link', { name: 'Scaled to 3' })).toHaveAttribute('href', '/o/tern/operations/o1')
  expect(await violations()).toEqual([])
})

test('arrow keys move the cursor and announce its value; Enter opens the mark there', async () => {
  answer('get', 'services/s1/metrics/', metrics)
  answer('get', 'operations/o1/', { status: 404 }, 404)
  const { user, path } = renderAt(address)
  const plot = await screen.findByRole('slider', { name: 'CPU, by time' })
  expect(plot).toHaveAttribute('aria-valuetext', expect.stringContaining('orders-0 0.3 cores'))
  plot.focus()
  await user.keyboard('{ArrowLeft}{ArrowLeft}')
  expect(plot).toHaveAttribute(
    'aria-valuetext',
    expect.stringMatching(/: orders-0 no value, Limit for each pod 1 core\. Scaled to 3$/),
  )
  await user.keyboard('{Enter}')
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
})

test('the table shows the same values, including gaps', async () => {
  answer('get', 'services/s1/metrics/', metrics)
  const { user } = renderAt(address)
  await user.click(within(await panel('CPU')).getByRole('button', { name: 'Show as table' }))
  const rows = within(await screen.findByRole('region', { name: 'CPU as a table' })).getAllByRole('row')
  expect(
    rows.map((row) => within(row).getAllByRole(row === rows[0] ? 'columnheader' : 'cell')[0]?.textContent),
  ).toEqual(['Time', '0.3 cores', '0.2 cores', '–', '0.1 cores'])
})

test('the range is in the URL, and the old plots stay until the new ones have loaded', async () => {
  const asked = answer('get', 'services/s1/metrics/', metrics)
  const { user, search } = renderAt(address)
  await panel('CPU')
  await user.click(screen.getByRole('button', { name: '7 d' }))
  expect(screen.getByRole('region', { name: 'CPU' })).toBeInTheDocument()
  await waitFor(() => expect(search()).toEqual({ range: '7d' }))
  await waitFor(() => expect(asked.at(-1)?.url.search).toBe('?range=7d'))
})

test('plots stay when monitoring stops responding', async () => {
  answer('get', 'services/s1/metrics/', metrics)
  renderAt(address)
  await panel('CPU')
  answer('get', 'services/s1/metrics/', { ...metrics, state: 'unreachable', detail: 'No answer.', panels: [] })
  fireEvent(window, new Event('visibilitychange'))
  expect(await screen.findByText(metricTexts.retrying, { exact: false })).toBeInTheDocument()
  expect(screen.getByRole('region', { name: 'CPU' })).toBeInTheDocument()
})

test.each([
  ['no_data', metricTexts.noData],
  ['unreachable', metricTexts.unreachable],
] as const)('the state %s is shown beside the current usage', async (state, title) => {
  answer('get', 'services/s1/metrics/', { ...metrics, state, detail: 'Why.', panels: [], times: [] })
  renderAt(address)
  expect(await panel(title)).toHaveTextContent('Why.')
  expect(await panel('Current usage')).toHaveTextContent('0.3 cores of 1 core')
})

test('disabled metrics have a button that turns them on', async () => {
  const hint = { code: 'metrics.off', detail: 'They are off.', setting: 'metrics.enabled' }
  answer('get', 'services/s1/metrics/', { ...metrics, hint })
  renderAt(address)
  expect(await screen.findByRole('button', { name: 'Turn on metrics' })).toBeEnabled()
  expect(screen.getByText(hint.detail)).toBeInTheDocument()
})

const noMonitoring: Monitoring = {
  state: 'not_installed',
  detail: 'Metrics need a Prometheus.',
  service: null,
  endpoint: null,
  found: [{ namespace: 'monitoring', service: 'prometheus-operated', port: 9090 }],
  operation: null,
}

const monitoringPackage = {
  plans: [
    { name: 'large', recommended: false, summary: 'Much.', requests: { cpu: 2, memory: 16 * GiB, storage: 200 * GiB } },
    { name: 'small', recommended: true, summary: 'Little.', requests: { cpu: 0.1, memory: GiB, storage: 8 * GiB } },
  ],
}

test('without monitoring one button installs it, after showing what that creates', async () => {
  answer('get', 'services/s1/metrics/', { ...metrics, state: 'not_installed', panels: [], times: [] })
  answer('get', 'clusters/c1/monitoring/', noMonitoring)
  answer('get', 'catalog/packages/monitoring/', monitoringPackage)
  const sent = answer('post', 'clusters/c1/monitoring/', { id: 'o2', subject: { type: 'service', id: 's2' } }, 202)
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Install monitoring' }))
  const dialog = await screen.findByRole('dialog', { name: 'Install monitoring?' })
  expect(await within(dialog).findByText(/^8 GiB\b/)).toBeInTheDocument()
  expect(within(dialog).getByText('monitoring', { selector: 'code' })).toBeInTheDocument()
  expect(await violations()).toEqual([])
  expect(sent).toEqual([])
  answer('get', 'clusters/c1/monitoring/', {
    ...noMonitoring,
    state: 'installing',
    detail: 'Under way.',
    operation: 'o2',
  })
  await user.click(within(dialog).getByRole('button', { name: 'Install' }))
  expect(await screen.findByRole('link', { name: 'View operation' })).toHaveAttribute('href', '/o/tern/operations/o2')
  expect(sent[0]?.body).toEqual({})
  expect(await violations()).toEqual([])
})

test.each(['not_installed', 'no_rights'])('with %s a Prometheus that was not found can be named', async (state) => {
  answer('get', 'services/s1/metrics/', { ...metrics, state: 'not_installed', panels: [], times: [] })
  answer('get', 'clusters/c1/monitoring/', { ...noMonitoring, state })
  const refusal = { status: 409, code: 'monitoring.refused', title: 'Refused', detail: 'Nothing answers there.' }
  const sent = answer('post', 'clusters/c1/monitoring/', refusal, 409)
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Use your own Prometheus' }))
  const dialog = within(await screen.findByRole('dialog'))
  await user.type(dialog.getByLabelText('Namespace'), 'watch')
  await user.type(dialog.getByLabelText('Service'), 'numbers {Enter}')
  expect(await dialog.findByText(refusal.detail)).toBeInTheDocument()
  expect(sent[0]?.body).toEqual({ endpoint: { namespace: 'watch', service: 'numbers', port: 9090 } })
})

test('a user who may not install is told whom to ask', async () => {
  const [organization] = session.user?.organizations ?? []
  answer('get', 'auth/session/', {
    ...session,
    user: { ...session.user, organizations: [{ ...organization, role: 'viewer' }] },
  })
  answer('get', 'organizations/tern/members/', listOf([{ id: 'm1', email: 'jo@x', name: 'Jo Berg', role: 'owner' }]))
  answer('get', 'services/s1/metrics/', { ...metrics, state: 'not_installed', panels: [], times: [] })
  answer('get', 'clusters/c1/monitoring/', noMonitoring)
  renderAt(address)
  expect(await screen.findByText(/Ask Jo Berg/)).toBeInTheDocument()
  expect(screen.queryByRole('button', { name: 'Install monitoring' })).not.toBeInTheDocument()
})
