import { screen, waitFor } from '@testing-library/react'
import type { AlertRules } from '../../api/types'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer } from '../../test/server'
import { answerService } from '../../test/service'
import { serviceTexts } from './rules/texts'

const rule: AlertRules['rules'][number] = {
  name: 'CacheDown',
  summary: 'A server is unreachable.',
  severity: 'critical',
  seconds: 120,
  setting: '',
  state: 'firing',
  detail: 'The alert rule CacheDown is firing for pod cache-0.',
}
const rules: AlertRules = {
  state: 'ready',
  detail: '',
  evaluated_at: '2026-11-21T14:00:00Z',
  rules: [rule, { ...rule, name: 'DiskFull', summary: 'A volume is full.', state: 'inactive', detail: '' }],
}

const card = () => screen.findByRole('region', { name: 'Alert rules' })

beforeEach(() => answerService())

test('the metrics page shows which alert rules are firing', async () => {
  answer('get', 'services/s1/alert-rules/', rules)
  renderAt('/o/tern/services/s1/metrics')
  expect(await screen.findByRole('img', { name: 'Alert open' })).toBeInTheDocument()
  expect(await card()).toHaveTextContent('A server is unreachable.The alert rule CacheDown is firing for pod cache-0.')
  expect(screen.getByRole('img', { name: 'Inactive' })).toBeInTheDocument()
  expect(await violations()).toEqual([])
})

test('without monitoring it says why nothing is evaluated, and one button installs it', async () => {
  answer('get', 'services/s1/alert-rules/', { ...rules, state: 'not_installed', detail: 'No monitoring.' })
  const use = { used: null, requested: null, limit: null }
  const now = { cpu: use, memory: use, restarts: 0, volumes: [] }
  answer('get', 'services/s1/metrics/', { state: 'not_installed', detail: '', panels: [], now })
  const monitoring = { state: 'not_installed', detail: '', service: null, endpoint: null, found: [], operation: null }
  answer('get', 'clusters/c1/monitoring/', monitoring)
  const sent = answer('post', 'clusters/c1/monitoring/', { id: 'o2', subject: { type: 'service', id: 's2' } }, 202)
  const { user } = renderAt('/o/tern/services/s1/metrics')
  expect(await screen.findByText('No monitoring.')).toBeInTheDocument()
  answer('get', 'catalog/packages/monitoring/', { plans: [] })
  await user.click(await screen.findByRole('button', { name: 'Install monitoring' }))
  await user.click(await screen.findByRole('button', { name: 'Install' }))
  expect(sent[0]?.body).toEqual({})
})

test('rules that need metrics get one line, and a button that turns them on', async () => {
  const off = { ...rule, state: 'off', detail: 'Metrics are off.', setting: 'metrics.enabled' }
  answer('get', 'services/s1/alert-rules/', { ...rules, rules: [off, { ...off, name: 'Other' }] })
  const plans = answer('post', 'services/s1/plan/', { state: 'succeeded', result: { changes: [], refusals: [] } })
  const { user } = renderAt('/o/tern/services/s1/metrics')
  expect(await screen.findByText(serviceTexts.rulesNeedMetrics(2))).toBeInTheDocument()
  expect(screen.queryByText(off.detail)).not.toBeInTheDocument()
  await user.click(screen.getByRole('button', { name: 'Turn on metrics' }))
  await waitFor(() => expect(plans[0]?.body).toEqual({ values: { metrics: { enabled: true } }, merge: true }))
})

test('on a practice cluster it says that nothing is evaluated', async () => {
  answer('get', 'services/s1/alert-rules/', { ...rules, state: 'simulated', detail: 'This is a practice cluster.' })
  renderAt('/o/tern/services/s1/metrics')
  expect(await screen.findByText('This is a practice cluster.')).toBeInTheDocument()
  expect(screen.queryByRole('img', { name: 'Alert open' })).not.toBeInTheDocument()
})
