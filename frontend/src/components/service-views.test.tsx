import { screen, waitFor, within } from '@testing-library/react'
import { renderAt } from '../test/render'
import { answer, listOf } from '../test/server'

test('only categories with services have a view, and it filters on the server', async () => {
  const packages = [{ name: 'kafka', title: 'Kafka', category: 'streaming', counts: { healthy: 1 } }]
  answer('get', 'organizations/tern/services/totals/', { clusters: [], packages, namespaces: [], labels: [] })
  const calls = answer('get', 'organizations/tern/services/summaries/', listOf([]))
  const { user } = renderAt('/o/tern/services?q=orders')
  const views = within(await screen.findByRole('navigation', { name: 'Services' }))
  const data = await views.findByRole('link', { name: 'Data' })
  expect(views.getAllByRole('link').map((link) => link.textContent)).toEqual([
    'All',
    'Data',
    'Stacks',
    'Recently deleted',
    'Retained volumes',
  ])
  expect(views.getByRole('link', { current: 'page' })).toHaveTextContent('All')
  await user.click(data)
  await waitFor(() => expect(calls.at(-1)?.url.searchParams.getAll('category')).toContain('streaming'))
  expect(views.getByRole('link', { current: 'page' })).toHaveTextContent('Data')
})

test('jobs have a view of their own', async () => {
  const packages = [{ name: 'job', provider: 'anywhere', title: 'Job', category: 'compute', is_job: true, counts: {} }]
  answer('get', 'organizations/tern/services/totals/', { clusters: [], packages, namespaces: [], labels: [] })
  const calls = answer('get', 'organizations/tern/services/summaries/', listOf([]))
  const { user } = renderAt('/o/tern/services')
  const views = within(await screen.findByRole('navigation', { name: 'Services' }))
  await user.click(await views.findByRole('link', { name: 'Jobs' }))
  await waitFor(() => expect(calls.at(-1)?.url.searchParams.getAll('package')).toEqual(['job']))
  expect(views.getByRole('link', { current: 'page' })).toHaveTextContent('Jobs')
})
