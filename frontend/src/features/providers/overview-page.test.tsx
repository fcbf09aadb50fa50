import { screen, waitFor, within } from '@testing-library/react'
import { violations } from '../../test/axe'
import { answerRole, incident, managedService } from '../../test/management'
import { renderAt } from '../../test/render'
import { announce, answer, keepLoading, listOf, problem } from '../../test/server'
import { providerTexts } from './rules/texts'

const route = 'providers/acme/incidents/'

function answerPackages(failed: number): void {
  const versions = [{ version: '1.0.0', installs: 3, health: { failed, healthy: 3 - failed } }]
  answer(
    'get',
    'providers/acme/packages/',
    listOf([{ package: { name: 'shop', title: 'Shop' }, installs: 3, versions, failed_operations: [] }]),
  )
}

beforeEach(() => {
  answerRole('operator')
  answerPackages(0)
  answer('get', 'providers/acme/rollouts/', listOf([]))
  answer('get', `${route}:id/services/`, listOf([managedService]))
})

test('incidents do not wait for the other queries, and the critical one is first', async () => {
  for (const slow of ['trends', 'adoption', 'packages', 'managed']) keepLoading(`providers/acme/${slow}/`)
  const earlier = { ...incident, started_at: '2026-12-27T00:00:00Z' }
  answer(
    'get',
    route,
    listOf([
      { ...earlier, id: 'i3', cause: 'Over', state: 'recovered' },
      { ...earlier, id: 'i2', cause: 'Slow', severity: 'warning' },
      incident,
    ]),
  )
  renderAt('/p/acme')
  const rows = await screen.findAllByRole('listitem', { name: /^Shop 1.0.0/ })
  expect(rows.map((row) => row.getAttribute('aria-label')?.split(': ')[1])).toEqual([
    'A container exits',
    'Slow',
    'Over',
  ])
})

test('a new incident replaces the all-clear, and is acknowledged, updated and resolved', async () => {
  const sent = answer('post', `${route}i1/updates/`, incident)
  const { user } = renderAt('/p/acme')
  await screen.findByText(providerTexts.nothingNeeded)
  answer('get', route, listOf([incident]))
  announce({ support: ['i1'] })
  expect(await screen.findByRole('link', { name: 'orders of Beta' })).toHaveAttribute('href', '/p/acme/managed/g1')
  expect(screen.queryByText(providerTexts.nothingNeeded)).toBeNull()
  expect(await violations()).toEqual([])
  await user.click(screen.getByRole('button', { name: 'Acknowledge' }))
  await user.click(screen.getByRole('button', { name: 'Write an update' }))
  await user.type(await screen.findByLabelText('Message'), 'On it')
  await user.click(screen.getByRole('button', { name: 'Send update' }))
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  await user.click(screen.getByRole('button', { name: 'Resolve' }))
  answer('get', route, listOf([]))
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Resolve' }))
  await screen.findByText(providerTexts.nothingNeeded)
  expect(sent.map(({ body }) => body)).toEqual([
    { kind: 'acknowledged', text: '' },
    { kind: 'update', text: 'On it' },
    { kind: 'resolved', text: '' },
  ])
})

test('there is no all-clear while the incidents cannot be read', async () => {
  answer('get', route, problem('portal.unavailable', 'No answer', ''), 503)
  renderAt('/p/acme')
  await screen.findByRole('heading', { name: 'Shop' })
  expect(screen.getByText('No answer')).toBeVisible()
  expect(screen.queryByText(providerTexts.nothingNeeded)).toBeNull()
})

test('a viewer sees each failure once, and has no buttons', async () => {
  answerRole('viewer')
  answerPackages(2)
  answer('get', route, listOf([incident]))
  answer(
    'get',
    'providers/acme/managed/',
    listOf([managedService, { ...managedService, id: 'g2', name: 'carts', is_on_customer_side: true }]),
  )
  renderAt('/p/acme')
  await screen.findByRole('heading', { name: 'Shop' })
  const needs = within(screen.getByRole('region', { name: 'Needs attention' }))
  expect(needs.getByText('carts of Beta')).toBeVisible()
  expect(needs.queryByText(providerTexts.unhealthy('Shop 1.0.0', 2, 3))).toBeNull()
  expect([...needs.queryAllByRole('button'), ...needs.queryAllByRole('link')]).toEqual([])
  answerPackages(3)
  announce({ installs: ['shop'] })
  expect(await needs.findByText(providerTexts.unhealthy('Shop 1.0.0', 3, 3))).toBeVisible()
})
