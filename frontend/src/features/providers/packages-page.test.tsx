import { screen, waitFor } from '@testing-library/react'
import { HttpResponse, http } from 'msw'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, listOf, server, session } from '../../test/server'
import { providerTexts } from './rules/texts'

const provider = { id: 'p1', slug: 'anywhere', name: 'Anywhere', organization: 'tern' }

test('shows installs by version, health and why operations failed', async () => {
  answer('get', 'providers/', listOf([provider]))
  answer(
    'get',
    'providers/anywhere/packages/',
    listOf([
      {
        package: { name: 'kafka', title: 'Kafka' },
        listing: 'public',
        installs: 3,
        versions: [
          { version: '1.1.0', installs: 2, health: { healthy: 2 } },
          { version: '1.0.0', installs: 1, health: { failed: 1 } },
        ],
        failed_operations: [
          {
            cause_code: 'capacity.memory',
            title: 'No node has enough memory',
            count: 4,
            last_at: '2026-11-21T14:00:00Z',
            examples: ['o1'],
          },
        ],
      },
    ]),
  )
  answer('get', 'providers/anywhere/rollouts/', listOf([]))
  renderAt('/p/anywhere')
  expect(await screen.findByRole('heading', { name: 'Kafka' })).toBeInTheDocument()
  expect(screen.getByRole('img', { name: '1.1.0: 2 installs, 2 healthy' })).toBeInTheDocument()
  expect(screen.getByText('No node has enough memory')).toBeInTheDocument()
  expect(await violations()).toEqual([])
  expect(screen.getByText('66 %')).toBeInTheDocument()
  expect(await screen.findByRole('link', { name: 'Example 1' })).toHaveAttribute('href', '/o/tern/operations/o1')
})
test('a provider without packages sees an empty state', async () => {
  answer('get', 'providers/anywhere/packages/', listOf([]))
  renderAt('/p/anywhere/packages')
  expect(await screen.findByText(providerTexts.nothingPublished)).toBeInTheDocument()
})

test('an owner asks for a package to be listed for everybody', async () => {
  const entry = {
    package: { name: 'kafka', title: 'Kafka' },
    listing: 'organization',
    installs: 0,
    versions: [],
    failed_operations: [],
  }
  answer('get', 'providers/anywhere/packages/', listOf([entry]))
  const calls = answer('post', 'providers/anywhere/packages/kafka/share/', { listing: 'requested' })
  const { user } = renderAt('/p/anywhere/packages')
  const button = await screen.findByRole('button', { name: 'List for everybody: Kafka' })
  answer('get', 'providers/anywhere/packages/', listOf([{ ...entry, listing: 'requested' }]))
  await user.click(button)
  expect(await screen.findByText(providerTexts.awaitsApproval)).toBeInTheDocument()
  expect(calls).toHaveLength(1)
})

test('an administrator of the portal approves a package', async () => {
  answer('get', 'auth/session/', { ...session, user: { ...session.user, is_staff: true } })
  answer(
    'get',
    'catalog/requests/',
    listOf([
      {
        name: 'kafka',
        title: 'Kafka',
        summary: 'Streams.',
        version: '1.0.0',
        provider: { slug: 'team', name: 'Team' },
        organization: 'acme',
        listing: 'requested',
      },
    ]),
  )
  answer('get', 'catalog/publishers/', listOf([]))
  const calls = answer('post', 'providers/team/packages/kafka/approve/', { listing: 'public' })
  const { user } = renderAt('/admin/providers')
  const button = await screen.findByRole('button', { name: 'List Kafka' })
  expect(screen.getByRole('link', { name: 'Kafka' })).toHaveAttribute(
    'href',
    expect.stringMatching(/\/o\/tern\/catalogue\/team(%2F|\/)kafka/),
  )
  expect(await violations()).toEqual([])
  answer('get', 'catalog/requests/', listOf([]))
  await user.click(button)
  expect(await screen.findByText(providerTexts.nothingToApprove)).toBeInTheDocument()
  await waitFor(() => expect(calls).toHaveLength(1))
})

test('an administrator of the portal verifies a publisher', async () => {
  const team = { slug: 'team', name: 'Team', organization: 'acme', verified: false }
  answer('get', 'auth/session/', { ...session, user: { ...session.user, is_staff: true } })
  answer('get', 'catalog/requests/', listOf([]))
  answer('get', 'catalog/publishers/', listOf([team]))
  const calls = answer('post', 'providers/team/verification/', { ...team, verified: true })
  const { user } = renderAt('/admin/providers')
  const button = await screen.findByRole('button', { name: 'Verify: Team' })
  expect(await violations()).toEqual([])
  answer('get', 'catalog/publishers/', listOf([{ ...team, verified: true }]))
  await user.click(button)
  expect(await screen.findByRole('button', { name: 'Remove verification: Team' })).toBeVisible()
  expect(calls).toMatchObject([{ body: { verified: true } }])
})

test('packages of all pages are shown', async () => {
  const named = (title: string) => ({
    package: { name: title.toLowerCase(), title },
    listing: 'public',
    installs: 0,
    versions: [],
    failed_operations: [],
  })
  const address = '/api/v1/providers/anywhere/packages/'
  server.use(
    http.get(`*${address}`, ({ request }) =>
      HttpResponse.json(
        new URL(request.url).searchParams.has('cursor')
          ? listOf([named('Valkey')])
          : { ...listOf([named('Kafka')]), next: `${address}?cursor=second` },
      ),
    ),
  )
  renderAt('/p/anywhere/packages')
  expect(await screen.findByRole('link', { name: 'Kafka' })).toBeVisible()
  expect(screen.getByRole('link', { name: 'Valkey' })).toBeVisible()
})
