import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test } from 'vitest'
import { sharedTexts } from '../lib/texts'
import { renderAt } from '../test/render'
import { announce, answer, listOf, problem, session } from '../test/server'
import { keyAction, paletteKey } from './keys'

const kafka = {
  name: 'kafka',
  title: 'Kafka',
  summary: 'Streams.',
  category: 'streaming',
  icon_url: '',
  version: '1',
  license: '',
  installs: 0,
  plans: [],
  provider: { slug: 'a', name: 'A' },
  badges: [],
}
const packages = { ...listOf([kafka]), facets: { categories: [], badges: [] }, did_you_mean: null }
function portal() {
  answer('get', 'catalog/packages/', packages)
  answer('get', 'organizations/tern/services/summaries/', listOf([]))
  answer('get', 'organizations/tern/clusters/', listOf([]))
  answer('get', 'organizations/tern/stacks/', listOf([]))
}

test.each([
  ['k', true, false, false, 'palette'],
  ['k', true, true, false, 'palette'],
  ['g', false, false, false, 'prefix'],
  ['s', false, false, true, 'services'],
  ['s', false, false, false, null],
  ['g', false, true, false, null],
  ['?', false, false, false, 'keys'],
  ['/', false, false, false, 'search'],
] as const)('key %s (modified %s, typing %s, after g %s) does %s', (key, modified, typing, afterPrefix, action) => {
  expect(keyAction(key, modified, typing, afterPrefix)).toBe(action)
})

test('the palette shows the shortcut of the platform', () => {
  expect([paletteKey('MacIntel'), paletteKey('Linux x86_64'), paletteKey('Win32')]).toEqual(['⌘K', 'Ctrl K', 'Ctrl K'])
})

test('the navigation links to every section and marks the current one', async () => {
  portal()
  renderAt('/o/tern/catalogue')
  const main = await screen.findByRole('navigation', { name: 'Main' })
  expect(
    within(main)
      .getAllByRole('link')
      .map((link) => link.textContent),
  ).toEqual([
    'Anywhere',
    'Home',
    'Projects',
    'Services',
    'Catalogue',
    'Clusters',
    'Inbox',
    'Backups',
    'Activity',
    'Usage',
    'Settings',
    'Docs',
  ])
  await waitFor(() =>
    expect(within(main).getByRole('link', { name: 'Catalogue' })).toHaveAttribute('aria-current', 'page'),
  )
})

test('an administrator switches to a provider and to the administration, each with its own places', async () => {
  portal()
  answer('get', 'auth/session/', { ...session, user: { ...session.user, is_staff: true } })
  answer('get', 'providers/', listOf([{ id: 'p1', slug: 'acme', name: 'Acme', organization: 'tern' }]))
  answer('get', 'providers/acme/packages/', listOf([]))
  answer('get', 'providers/acme/rollouts/', listOf([]))
  answer('get', 'status/', problem('x', 'On the way', ''), 404)
  const { user } = renderAt('/o/tern/catalogue')
  const main = within(await screen.findByRole('navigation', { name: 'Main' }))
  const placesOf = async (name: string) => {
    await user.click(main.getByRole('button', { name: /^Switch context/ }))
    await user.click(await screen.findByRole('menuitem', { name }))
    await main.findByRole('button', { name: new RegExp(`${name}$`) })
    return main
      .getAllByRole('link')
      .slice(1)
      .map((link) => link.textContent)
      .join(' ')
  }
  expect(await placesOf('Acme')).toBe('Overview Packages Customers Rollouts Support Usage Settings Docs')
  expect(await placesOf('Administration')).toBe(
    'Overview People Organizations Providers Repositories Sign-in and mail Audit trail Docs',
  )
})

test('the account keeps the organization that was open before it', async () => {
  portal()
  const organizations = [{ slug: 'other', name: 'Other', role: 'owner' }, ...(session.user?.organizations ?? [])]
  answer('get', 'auth/session/', { ...session, user: { ...session.user, organizations, organization: 'other' } })
  const { user } = renderAt('/o/tern/catalogue')
  await user.click(await screen.findByRole('button', { name: /^You: Mira Koch/ }))
  await user.click(await screen.findByRole('menuitem', { name: 'Account' }))
  await screen.findByRole('heading', { name: 'Profile' })
  expect(screen.getByRole('link', { name: 'Settings' })).toHaveAttribute('href', '/o/tern/settings')
})

test('the top bar lists the running operations until they end', async () => {
  portal()
  const running = { id: 'o1', kind: 'install', state: 'running', subject: { type: 'service', id: 's1', name: 'db' } }
  const calls = answer('get', 'organizations/tern/operations/', listOf([running]))
  const { user } = renderAt('/o/tern/catalogue')
  await user.click(await screen.findByRole('button', { name: '1 running' }))
  expect(await screen.findByRole('menuitem', { name: 'Installing db' })).toHaveAttribute(
    'href',
    '/o/tern/operations/o1',
  )
  expect(calls[0]?.url.searchParams.get('state')).toBe('active')
  answer('get', 'organizations/tern/operations/', listOf([]))
  announce({ operations: ['o1'] })
  await waitFor(() => expect(screen.queryByRole('button', { name: '1 running' })).toBeNull())
})

test.each([
  [['queued'], null, '1 waiting', /^Waiting to startInstalling db0/],
  [['queued', 'queued', 'verifying'], null, '1 running, 2 waiting', /^RunningInstalling db2Waiting to start/],
  [['queued', 'queued'], 'http://localhost/?cursor=c', '2+ active', /^Waiting to start/],
])('the top bar does not count queued operations as running: %j', async (states, next, name, listed) => {
  portal()
  const operations = states.map((state, i) => ({ id: `o${i}`, kind: 'install', state, subject: { name: `db${i}` } }))
  answer('get', 'organizations/tern/operations/', { results: operations, next })
  const { user } = renderAt('/o/tern/catalogue')
  await user.click(await screen.findByRole('button', { name }))
  expect(await screen.findByRole('menu')).toHaveTextContent(listed)
})

test('a viewer sees under New who can create things', async () => {
  portal()
  const organizations = [{ slug: 'tern', name: 'Tern', role: 'viewer' }]
  answer('get', 'auth/session/', { ...session, user: { ...session.user, organizations } })
  const { user } = renderAt('/o/tern/catalogue')
  await user.click(within(await screen.findByRole('banner')).getByRole('button', { name: 'New' }))
  const items = await screen.findAllByRole('menuitem', { name: /can do this$/ })
  expect(items).toHaveLength(screen.getAllByRole('menuitem').length)
  for (const item of items) expect(item).toBeDisabled()
})

test('Ctrl K finds anything and Enter goes there', async () => {
  portal()
  answer('get', 'catalog/packages/kafka/', { status: 404 }, 404)
  const { user, path } = renderAt('/o/tern/catalogue')
  await screen.findByRole('heading', { name: 'Catalogue' })
  await user.keyboard('{Control>}k{/Control}')
  await user.type(await screen.findByRole('combobox', { name: 'Search or run a command' }), 'install kafka')
  expect(await screen.findByRole('option', { name: /Install Kafka/ })).toHaveAttribute('aria-selected', 'true')
  await user.keyboard('{Enter}')
  await waitFor(() => expect(path()).toBe('/o/tern/catalogue/kafka/install'))
})

test('an exact command comes first: "dark" and Enter change the scheme', async () => {
  portal()
  answer('get', 'catalog/packages/', { ...packages, results: [{ ...kafka, name: 'darkroom', title: 'Darkroom' }] })
  const { user, path } = renderAt('/o/tern/catalogue')
  await screen.findByRole('heading', { name: 'Catalogue' })
  await user.keyboard('{Control>}k{/Control}')
  await user.type(await screen.findByRole('combobox', { name: 'Search or run a command' }), 'dark')
  await screen.findByRole('option', { name: /Install Darkroom/ })
  expect(screen.getAllByRole('option')[0]).toHaveTextContent(/^Dark theme/)
  await user.keyboard('{Enter}')
  await waitFor(() => expect(document.documentElement).toHaveAttribute('data-mantine-color-scheme', 'dark'))
  expect(path()).toBe('/o/tern/catalogue')
})

test('the palette finds every action of the open service, and people', async () => {
  portal()
  const service = {
    id: 's1',
    name: 'orders',
    namespace: 'orders',
    state: 'present',
    operation: null,
    update: null,
    cluster: { id: 'c1', name: 'prod-eu', is_practice: false, reachable: true },
    package: { name: 'kafka', title: 'Kafka', icon_url: '' },
    version: '1.0.0',
    server_version: '',
    plan: '',
    desired: { version: '1.0.0', plan: '', replicas: {} },
    scaling: [
      {
        component: 'broker',
        title: 'Brokers',
        replicas: 3,
        minimum: 1,
        maximum: 5,
        allowed: null,
        in: 'free',
        out: 'free',
        reason: '',
      },
    ],
    health: { verdict: 'healthy', reason: '', since: null, observed_at: null, stale: false },
    data_kept: [],
    labels: { team: 'shop' },
    created_at: '2026-11-01T00:00:00Z',
    created_by: null,
  }
  answer('get', 'services/s1/', service)
  const lab = { name: 'lab', title: 'JupyterLab', found: false, url: '', open_path: '/open/lab-x' }
  answer('get', 'services/s1/pages/', { results: [lab], refusal: '' })
  const domain = { host: '', issuer: '', issuer_kind: '', tls_secret: '', gateway: '', records: [] }
  answer('get', 'services/s1/connect/', { endpoints: [], credential_keys: [], snippets: [], domain })
  answer('get', 'services/s1/procedures/', {
    results: [{ name: 'backup', title: 'Back up now', summary: 'Copy all topics', danger: '' }],
  })
  answer(
    'get',
    'organizations/tern/members/',
    listOf([
      { id: 'm1', email: 'jo@tern.example', name: 'Jo Berg', role: 'member', joined_at: '2026-11-01T00:00:00Z' },
    ]),
  )
  const { user } = renderAt('/o/tern/services/s1/connect')
  await screen.findByRole('heading', { name: 'orders' })
  await user.keyboard('{Control>}k{/Control}')
  const box = await screen.findByRole('combobox', { name: 'Search or run a command' })
  await screen.findByRole('option', { name: /Back up now/ })
  const first = async (text: string) => {
    await user.clear(box)
    await user.type(box, text)
    return screen.getAllByRole('option')[0]?.textContent
  }
  expect([
    await first('retry'),
    await first('uninstall'),
    await first('scale'),
    await first('change'),
    await first('roll back'),
    await first('back up'),
    await first('logs'),
    await first('metrics'),
    await first('console'),
    await first('export'),
    await first('share'),
    await first('open page'),
    await first('restart'),
  ]).toEqual([
    expect.stringMatching(/^Retry orders/),
    expect.stringMatching(/^Uninstall orders/),
    expect.stringMatching(/^Scale orders3 brokers/),
    expect.stringMatching(/^Change orders/),
    expect.stringMatching(/^Roll back orders/),
    expect.stringMatching(/^Back up now/),
    expect.stringMatching(/^Logs of orders/),
    expect.stringMatching(/^Metrics of orders/),
    expect.stringMatching(/^Console of orders/),
    expect.stringMatching(/^Export orders/),
    expect.stringMatching(/^Expose orders on a domain/),
    expect.stringMatching(/^Open JupyterLab/),
    expect.stringMatching(/^Restart orders/),
  ])
  expect(screen.queryByRole('option', { name: /Retry/ })).not.toBeInTheDocument()
  await user.clear(box)
  await user.type(box, 'berg')
  expect(await screen.findByRole('option', { name: /Jo Berg/ })).toBeInTheDocument()
})

test('a stack is found by its name', async () => {
  portal()
  const asked = answer(
    'get',
    'organizations/tern/stacks/',
    listOf([{ id: 'k1', name: 'data', package: { title: 'Data stack' }, cluster: { name: 'prod-eu' } }]),
  )
  answer('get', 'stacks/k1/', { status: 404 }, 404)
  const { user, path } = renderAt('/o/tern/catalogue')
  await screen.findByRole('heading', { name: 'Catalogue' })
  await user.keyboard('{Control>}k{/Control}')
  await user.type(await screen.findByRole('combobox', { name: 'Search or run a command' }), 'open data')
  await user.click(await screen.findByRole('option', { name: /data.*Data stack on prod-eu/ }))
  await waitFor(() => expect(path()).toBe('/o/tern/stacks/k1'))
  expect(asked.at(-1)?.url.searchParams.get('q')).toBe('data')
})

test('g then k goes to Clusters, but not while typing', async () => {
  portal()
  const { user, path } = renderAt('/o/tern/catalogue')
  await user.type(await screen.findByRole('searchbox'), 'gk')
  expect(path()).toBe('/o/tern/catalogue')
  await user.tab()
  await user.keyboard('gk')
  await waitFor(() => expect(path()).toBe('/o/tern/clusters'))
})

test('signing out ends the session and asks to sign in again', async () => {
  portal()
  const calls = answer('delete', 'auth/session/', null, 204)
  const { user, path } = renderAt('/o/tern/catalogue')
  await user.click(await screen.findByRole('button', { name: /^You: Mira Koch/ }))
  answer('get', 'auth/session/', { ...session, user: null })
  await user.click(await screen.findByRole('menuitem', { name: 'Sign out' }))
  await waitFor(() => expect(path()).toBe('/sign-in'))
  expect(calls).toHaveLength(1)
})

test('an unknown URL shows the not-found page', async () => {
  renderAt('/nowhere/at/all')
  expect(await screen.findByRole('heading', { name: sharedTexts.pageNotFound })).toBeInTheDocument()
})

test('single-key shortcuts can be turned off', async () => {
  portal()
  const { user, path } = renderAt('/o/tern/catalogue')
  await screen.findByRole('heading', { name: 'Catalogue' })
  await user.keyboard('?')
  await user.click(await screen.findByRole('switch', { name: /Single-key shortcuts/ }))
  await user.keyboard('{Escape}')
  await waitFor(() => expect(screen.queryByRole('switch')).not.toBeInTheDocument())
  await user.keyboard('gk')
  expect(path()).toBe('/o/tern/catalogue')
})

test('an expired session redirects to sign-in with a return URL', async () => {
  portal()
  const { path, search } = renderAt('/o/tern/catalogue?q=kafka')
  await screen.findByRole('heading', { name: 'Kafka' })
  answer('get', 'auth/session/', { ...session, user: null })
  answer('get', 'catalog/packages/', problem('auth.required', 'Sign in first', ''), 401)
  await userEvent.type(screen.getByRole('searchbox'), 'x')
  await waitFor(() => expect(path()).toBe('/sign-in'))
  expect(search()).toMatchObject({ next: expect.stringContaining('/o/tern/catalogue') })
})
