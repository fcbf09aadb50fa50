import { screen } from '@testing-library/react'
import { renderAt } from '../../test/render'
import { answer } from '../../test/server'
import { service } from '../../test/service'
import { metricTexts } from './metrics/rules/texts'

test('the overview warns of a volume that is nearly full, and leads to its size', async () => {
  const use = { used: 1, requested: 1, limit: 2 }
  const volumes = [
    { name: 'data-orders-0', used: 10, capacity: 100 },
    { name: 'data-orders-1', used: 91, capacity: 100 },
  ]
  answer('get', 'services/s1/', service)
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
  renderAt('/o/tern/services/s1')
  expect(await screen.findByRole('link', { name: 'Set up monitoring' })).toBeVisible()
  expect(screen.getByRole('region', { name: 'Current usage' })).toHaveTextContent('data-orders-0')
  const note = (await screen.findByText(metricTexts.volumeFull('data-orders-1', 91))).closest('[role="status"]')
  expect(note?.querySelector('a')).toHaveAttribute('href', '/o/tern/services/s1/settings/plan')
})
