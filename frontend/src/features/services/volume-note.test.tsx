import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { renderAt } from '../../test/render'
import { answer } from '../../test/server'
import { service } from '../../test/service'
import { metricTexts } from './metrics/rules/texts'

function answerOverview(health: object = {}): void {
  const use = { used: 1, requested: 1, limit: 2 }
  const volumes = [
    { name: 'data-orders-0', used: 10, capacity: 100 },
    { name: 'data-orders-1', used: 91, capacity: 100 },
  ]
  answer('get', 'services/s1/', { ...service, health: { ...service.health, ...health } })
  answer('get', 'services/s1/metrics/', {
    state: 'not_installed',
    now: { cpu: use, memory: use, restarts: 0, volumes },
  })
  answer('get', 'services/s1/objects/', { observed_at: null, claims: [], others: [], workloads: [] })
  answer('get', 'services/s1/nodes/', { results: [] })
  answer('get', 'services/s1/procedures/', { results: [] })
  answer('get', 'services/s1/pages/', { results: [], refusal: '' })
  answer('get', 'services/s1/alert-rules/', { state: 'none', detail: '', evaluated_at: null, rules: [] })
  answer('get', 'services/s1/connect/', { endpoints: [], credential_keys: [], snippets: [], domain: null })
}

test('the overview warns of a volume that is nearly full, and leads to its size', async () => {
  answerOverview()
  renderAt('/o/tern/services/s1')
  expect(await screen.findByRole('link', { name: 'Set up monitoring' })).toBeVisible()
  expect(screen.getByRole('region', { name: 'Current usage' })).toHaveTextContent('data-orders-0')
  const note = (await screen.findByText(metricTexts.volumeFull('data-orders-1', 91))).closest('[role="status"]')
  expect(note?.querySelector('a')).toHaveAttribute('href', '/o/tern/services/s1/settings/plan')
})

test('one click expands the volume that has stopped a server, and a refusal is shown', async () => {
  answerOverview({ verdict: 'failed', code: 'storage.full' })
  const volumes = [
    { name: 'log', path: 'log.size', size: '1Gi', larger: '2Gi', claims: ['log-orders-0'], is_full: false },
    { name: 'data', path: 'persistence.size', size: '5Gi', larger: '8Gi', claims: ['data-orders-0'], is_full: true },
  ]
  answer('get', 'services/s1/values/', { volumes })
  const changes = answer('patch', 'services/s1/', { code: 'quota.exceeded', detail: 'Over the quota.' }, 409)
  renderAt('/o/tern/services/s1')
  await userEvent.click(await screen.findByRole('button', { name: metricTexts.expandTo('8Gi') }))
  expect(await screen.findByText(/Over the quota/)).toBeVisible()
  expect(changes.map((call) => call.body)).toEqual([{ values: { persistence: { size: '8Gi' } } }])
})
