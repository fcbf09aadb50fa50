import { screen, waitFor, within } from '@testing-library/react'
import type { Cluster, KubeconfigInspection, NewJoin } from '../../api/types'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { announce, answer, listOf, problem, session } from '../../test/server'
import { clusterTexts } from './rules/texts'

const GiB = 1024 ** 3
const cluster: Cluster = {
  id: 'c1',
  name: 'prod-eu',
  organization: 'tern',
  is_practice: false,
  server_host: 'k8s.example',
  access: { mode: 'cluster', namespace: null, limits: [], outdated: false },
  state: 'registered',
  reachability: { reachable: true, since: '2026-11-01T00:00:00Z', checked_at: null, code: '', reason: '' },
  credential: { kind: 'token', expires_at: null, renewed_at: null },
  insecure_tls: false,
  is_guest: false,
  needs_approval: false,
  log_link: '',
  app_domain: '',
  app_issuer: '',
  dns_domain: '',
  image_mirror: '',
  pypi_mirror: '',
  maven_mirror: '',
  shared: null,
  services_count: 2,
  operation: null,
  created_at: '2026-11-01T00:00:00Z',
  inventory: {
    observed_at: '2026-11-21T14:00:00Z',
    version: '1.35.2',
    platform: 'EKS',
    nodes: [
      {
        name: 'n1',
        zone: 'a',
        ready: true,
        roles: [],
        unschedulable: false,
        allocatable: { cpu: 8, memory: 32 * GiB, pods: 58, gpu: 0 },
        requested: { cpu: 7, memory: 8 * GiB, pods: 58, gpu: 0 },
      },
    ],
    totals: {
      allocatable: { cpu: 8, memory: 32 * GiB, pods: 58, gpu: 0 },
      requested: { cpu: 7, memory: 8 * GiB, pods: 58, gpu: 0 },
    },
    largest_pod: { cpu: 1, memory: 24 * GiB, node: 'n1' },
    storage_classes: [],
    ingress_classes: [],
    load_balancer: { supported: null, evidence: '' },
    metrics_api: false,
    snapshots: false,
    namespaces: [],
    unseen: [],
  },
}
const silent: Cluster = {
  ...cluster,
  id: 'c2',
  name: 'plant-ham',
  reachability: {
    reachable: false,
    since: '2026-11-21T14:02:00Z',
    checked_at: null,
    code: '',
    reason: 'Connection refused.',
  },
}
const read: KubeconfigInspection = {
  contexts: [
    { name: 'admin@asia', cluster: 'asia', user: 'admin', namespace: '', server: '' },
    { name: 'ci', cluster: 'staging', user: 'bot', namespace: '', server: '' },
  ],
  current_context: 'admin@asia',
  chosen: {
    context: 'admin@asia',
    namespace: null,
    expires_at: null,
    server: 'https://k8s.asia.example',
    host: 'k8s.asia.example',
    ca_fingerprint: null,
    credential: 'token',
  },
  dropped: [],
  findings: [],
  will_create: {
    mode: 'cluster',
    namespace: 'anywhere-system',
    service_account: 'anywhere-manager',
    rules: [{ api_groups: [''], resources: ['nodes'], verbs: ['list'], resource_names: [], why: 'See room' }],
    manifest: 'kind: Namespace',
  },
}

test('the list shows reachability and requested resources', async () => {
  answer('get', 'organizations/tern/clusters/', listOf([cluster, silent]))
  renderAt('/o/tern/clusters')
  expect(await screen.findByRole('link', { name: 'prod-eu' })).toHaveAttribute('href', '/o/tern/clusters/c1')
  expect(screen.getByText(clusterTexts.someReachable(1, 2), { exact: false })).toBeInTheDocument()
  expect(screen.getAllByText('7 of 8')).toHaveLength(2)
  expect(screen.getByText('Connection refused.')).toBeInTheDocument()
  expect(await violations()).toEqual([])
})

test('the empty state has one sentence and one button', async () => {
  answer('get', 'organizations/tern/clusters/', listOf([]))
  renderAt('/o/tern/clusters')
  const empty = (await screen.findByText(clusterTexts.empty)).closest('section')
  expect(within(empty as HTMLElement).getByRole('link', { name: 'Connect a cluster' })).toHaveAttribute(
    'href',
    '/o/tern/clusters/new',
  )
})

test('with practice clusters disabled none is offered, and an existing one has no settings', async () => {
  answer('get', 'auth/session/', { ...session, features: { ...session.features, practice: false } })
  answer('get', 'organizations/tern/clusters/', listOf([]))
  const { unmount } = renderAt('/o/tern/clusters/new')
  expect(await screen.findByRole('dialog', { name: 'Connect a cluster' })).toBeInTheDocument()
  expect(await screen.findByText(clusterTexts.empty)).toBeInTheDocument()
  expect(document.body).not.toHaveTextContent(/practice/i)
  unmount()
  answer('get', 'clusters/c1/', { ...cluster, is_practice: true })
  answer('get', 'organizations/tern/services/', listOf([]))
  renderAt('/o/tern/clusters/c1')
  expect(await screen.findByText(clusterTexts.practice)).toBeInTheDocument()
  expect(screen.queryByRole('heading', { name: 'Practise failing' })).not.toBeInTheDocument()
})

describe('connecting', () => {
  test('shows what will be created before anything is, and sends the chosen context', async () => {
    answer('get', 'organizations/tern/clusters/', listOf([]))
    const inspections = answer('post', 'organizations/tern/clusters/inspect/', read)
    const calls = answer(
      'post',
      'organizations/tern/clusters/',
      { id: 'o1', kind: 'register', state: 'queued', subject: { type: 'cluster', id: 'c9', name: 'asia' } },
      202,
    )
    answer('get', 'operations/o1/', problem('x', 'On the way', ''), 404)
    const { user, path } = renderAt('/o/tern/clusters/new')
    const dialog = await screen.findByRole('dialog', { name: 'Connect a cluster' })
    await user.click(within(dialog).getByRole('radio', { name: /Upload a kubeconfig/ }))
    expect(within(dialog).getByRole('button', { name: 'Connect' })).toBeDisabled()
    await user.click(within(dialog).getByRole('textbox', { name: 'Kubeconfig' }))
    await user.paste('apiVersion: v1')
    expect(
      await within(dialog).findByText(clusterTexts.kubeconfigRead('k8s.asia.example', 'admin', 'token')),
    ).toBeInTheDocument()
    expect(within(dialog).getByText('anywhere-system')).toBeInTheDocument()
    expect(within(dialog).getByRole('textbox', { name: 'Name' })).toHaveValue('asia')
    expect(await violations()).toEqual([])
    await user.click(within(dialog).getByRole('radio', { name: /ci/ }))
    await waitFor(() => expect(inspections.at(-1)?.body).toEqual({ kubeconfig: 'apiVersion: v1', context: 'ci' }))
    await waitFor(() => expect(within(dialog).getByRole('button', { name: 'Connect' })).toBeEnabled())
    await user.click(within(dialog).getByRole('button', { name: 'Connect' }))
    await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
    expect(calls[0]?.body).toEqual({ name: 'staging', kubeconfig: 'apiVersion: v1', context: 'ci' })
  })

  test('limiting access to one namespace repeats the check and sends the namespace', async () => {
    answer('get', 'organizations/tern/clusters/', listOf([]))
    const inspections = answer('post', 'organizations/tern/clusters/inspect/', read)
    const calls = answer(
      'post',
      'organizations/tern/clusters/',
      { id: 'o1', kind: 'register', state: 'queued', subject: { type: 'cluster', id: 'c9', name: 'asia' } },
      202,
    )
    answer('get', 'operations/o1/', problem('x', 'On the way', ''), 404)
    const { user, path } = renderAt('/o/tern/clusters/new')
    const dialog = await screen.findByRole('dialog')
    await user.click(within(dialog).getByRole('radio', { name: /Upload a kubeconfig/ }))
    await user.click(within(dialog).getByRole('textbox', { name: 'Kubeconfig' }))
    await user.paste('x')
    await user.click(within(dialog).getByText(clusterTexts.oneNamespace))
    await user.type(within(dialog).getByRole('textbox', { name: 'Namespace' }), 'team')
    await waitFor(() => expect(inspections.at(-1)?.body).toEqual({ kubeconfig: 'x', namespace: 'team' }))
    await waitFor(() => expect(within(dialog).getByRole('button', { name: 'Connect' })).toBeEnabled())
    await user.click(within(dialog).getByRole('button', { name: 'Connect' }))
    await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
    expect(calls[0]?.body).toEqual({ name: 'asia', kubeconfig: 'x', namespace: 'team' })
  })

  test('a refused kubeconfig shows the reason and keeps the button disabled', async () => {
    answer('get', 'organizations/tern/clusters/', listOf([]))
    answer('post', 'organizations/tern/clusters/inspect/', {
      ...read,
      will_create: null,
      findings: [
        {
          level: 'error',
          code: 'kubeconfig.exec_not_allowed',
          title: 'It runs a command to sign in',
          detail: 'Commands are refused.',
          fix: 'Use a token.',
        },
      ],
    })
    const { user } = renderAt('/o/tern/clusters/new')
    const dialog = await screen.findByRole('dialog')
    await user.click(within(dialog).getByRole('radio', { name: /Upload a kubeconfig/ }))
    await user.click(within(dialog).getByRole('textbox', { name: 'Kubeconfig' }))
    await user.paste('x')
    expect(await within(dialog).findByText('It runs a command to sign in')).toBeInTheDocument()
    expect(within(dialog).getByText('Use a token.')).toBeInTheDocument()
    expect(within(dialog).getByRole('button', { name: 'Connect' })).toBeDisabled()
  })

  test('a server validation error is shown at its field', async () => {
    answer('get', 'organizations/tern/clusters/', listOf([]))
    answer('post', 'organizations/tern/clusters/inspect/', read)
    answer(
      'post',
      'organizations/tern/clusters/',
      problem('cluster.name_taken', 'The name is taken', '', { name: ['There is a cluster of this name.'] }),
      400,
    )
    const { user } = renderAt('/o/tern/clusters/new')
    const dialog = await screen.findByRole('dialog')
    await user.click(within(dialog).getByRole('radio', { name: /Upload a kubeconfig/ }))
    await user.click(within(dialog).getByRole('textbox', { name: 'Kubeconfig' }))
    await user.paste('x')
    await waitFor(() => expect(within(dialog).getByRole('button', { name: 'Connect' })).toBeEnabled())
    await user.click(within(dialog).getByRole('button', { name: 'Connect' }))
    expect(await within(dialog).findByText('There is a cluster of this name.')).toBeInTheDocument()
    expect(within(dialog).getByRole('textbox', { name: 'Name' })).toHaveAttribute('aria-invalid', 'true')
  })

  const join: NewJoin = {
    id: 'j1',
    name: 'prod',
    namespace: '',
    state: 'waiting',
    expires_at: new Date(Date.now() + 1_800_000).toISOString(),
    kubectl_context: '',
    refusal: null,
    cluster: null,
    operation: null,
    command: 'curl -fsSL https://anywhere.example/join/abc | sh',
    will_create: { mode: 'cluster', namespace: 'anywhere-system', service_account: 'a', rules: [], manifest: 'x' },
  }
  const askForCommand = async () => {
    answer('get', 'organizations/tern/clusters/', listOf([]))
    const calls = answer('post', 'organizations/tern/clusters/join/', join, 201)
    const view = renderAt('/o/tern/clusters/new')
    const dialog = await screen.findByRole('dialog')
    await view.user.type(within(dialog).getByRole('textbox', { name: 'Name' }), 'prod')
    await view.user.click(within(dialog).getByRole('button', { name: 'Get the command' }))
    expect(await screen.findByText(join.command)).toBeInTheDocument()
    expect(calls[0]?.body).toEqual({ name: 'prod' })
    return view
  }

  test('by a command: shows the command and what it creates, then opens the joined cluster', async () => {
    answer('get', 'organizations/tern/clusters/join/j1/', join)
    answer('get', 'clusters/c1/', problem('x', 'On the way', ''), 404)
    const { path } = await askForCommand()
    expect(screen.getByText(clusterTexts.waiting)).toBeInTheDocument()
    expect(screen.getByText('anywhere-system')).toBeInTheDocument()
    expect(await violations()).toEqual([])
    answer('get', 'organizations/tern/clusters/join/j1/', { ...join, state: 'joined', cluster: 'c1', operation: 'o1' })
    announce({ joins: ['j1'] })
    await waitFor(() => expect(path()).toBe('/o/tern/clusters/c1'))
  })

  test('by a command: a refusal is shown and the command stays; an expired one is replaced', async () => {
    const refusal = {
      code: 'cluster.already_registered',
      title: 'This cluster is connected already',
      detail: 'this cluster is connected already, as old.',
      cluster: 'c1',
    }
    answer('get', 'organizations/tern/clusters/join/j1/', { ...join, kubectl_context: 'admin@old', refusal })
    const { user } = await askForCommand()
    expect(await screen.findByText(refusal.title)).toBeInTheDocument()
    expect(screen.getByRole('link', { name: 'Open that cluster' })).toHaveAttribute('href', '/o/tern/clusters/c1')
    expect(screen.getByText(join.command)).toBeInTheDocument()
    answer('get', 'organizations/tern/clusters/join/j1/', { ...join, state: 'expired' })
    announce({ joins: ['j1'] })
    expect(await screen.findByText(clusterTexts.commandExpired)).toBeInTheDocument()
    expect(screen.queryByText(join.command)).not.toBeInTheDocument()
    await user.click(screen.getByRole('button', { name: 'Get a new command' }))
    expect(await screen.findByRole('button', { name: 'Get the command' })).toBeInTheDocument()
  })

  test('a practice cluster needs no kubeconfig', async () => {
    answer('get', 'organizations/tern/clusters/', listOf([]))
    const calls = answer(
      'post',
      'organizations/tern/clusters/practice/',
      { id: 'o1', subject: { type: 'cluster', id: 'c9', name: 'practice' } },
      202,
    )
    answer('get', 'operations/o1/', problem('x', 'On the way', ''), 404)
    const { user, path } = renderAt('/o/tern/clusters/new')
    const dialog = await screen.findByRole('dialog')
    await user.click(within(dialog).getByRole('radio', { name: /practice cluster/i }))
    await user.click(within(dialog).getByRole('button', { name: 'Create a practice cluster' }))
    await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
    expect(calls).toHaveLength(1)
  })
})

describe('one cluster', () => {
  const open = (given: Cluster, address = `/o/tern/clusters/${given.id}`) => {
    answer('get', `clusters/${given.id}/`, given)
    answer('get', 'organizations/tern/services/summaries/', listOf([]))
    return renderAt(address)
  }
  const choose = async (user: ReturnType<typeof renderAt>['user'], name: string) => {
    await user.click(within(await screen.findByRole('navigation', { name: 'Cluster' })).getByText('Settings'))
    await user.click(await screen.findByRole('button', { name }))
  }
  test('shows capacity, nodes and capabilities', async () => {
    const { user } = open(cluster)
    expect(await screen.findByRole('heading', { level: 1, name: 'prod-eu' })).toBeInTheDocument()
    expect(await screen.findByRole('img', { name: 'CPU: 7 of 8 cores' })).toBeInTheDocument()
    expect(screen.getByText(clusterTexts.noStorage)).toBeInTheDocument()
    expect(await violations()).toEqual([])
    await user.click(screen.getByRole('link', { name: 'Nodes' }))
    expect(await screen.findByText('n1')).toBeInTheDocument()
  })
  test('a newly connected cluster offers monitoring once, as the next step', async () => {
    open({ ...cluster, created_at: new Date().toISOString() })
    const offer = within(await screen.findByRole('region', { name: 'Next: monitoring' }))
    expect(screen.getAllByRole('button', { name: 'Install monitoring' })).toEqual([
      offer.getByRole('button', { name: 'Install monitoring' }),
    ])
    expect(await violations()).toEqual([])
  })
  test('an older cluster offers monitoring under Add-ons', async () => {
    const { user } = open({ ...cluster, created_at: '2020-01-01T00:00:00Z' })
    await screen.findByRole('complementary', { name: 'About this cluster' })
    expect(screen.queryByRole('region', { name: 'Next: monitoring' })).not.toBeInTheDocument()
    await user.click(screen.getByRole('link', { name: 'Add-ons' }))
    expect(await screen.findByRole('button', { name: 'Install monitoring' })).toBeInTheDocument()
  })
  test('an unreachable cluster keeps its last numbers and shows the reason', async () => {
    open(silent, `/o/tern/clusters/${silent.id}/nodes`)
    expect(await screen.findByText(clusterTexts.unreachable('plant-ham'))).toBeInTheDocument()
    expect(screen.getByText(/Connection refused\./)).toBeInTheDocument()
    expect(screen.getByText(clusterTexts.wasReady)).toBeInTheDocument()
  })
  test.each([
    ['healthy', cluster],
    ['unknown', silent],
  ])('ready monitoring is shown as %s, depending on cluster reachability', async (verdict, given) => {
    const ready = { state: 'ready', detail: '', service: null, endpoint: null, found: [], operation: null }
    answer('get', `clusters/${given.id}/monitoring/`, ready)
    open(given, `/o/tern/clusters/${given.id}/add-ons`)
    const card = await screen.findByRole('region', { name: 'Monitoring' })
    await waitFor(() => expect(card.querySelector('.v')).toHaveClass(`v-${verdict}`))
  })
  test('an account with outdated permissions links to replacing the credential', async () => {
    const { user, search } = open({ ...cluster, access: { ...cluster.access, outdated: true } })
    await user.click(await screen.findByRole('link', { name: 'Replace credential' }))
    await waitFor(() => expect(search()).toEqual({ do: 'credential' }))
    expect(await screen.findByRole('dialog')).toBeInTheDocument()
  })
  test('it is renamed, and a taken name is shown at its field', async () => {
    answer(
      'patch',
      'clusters/c1/',
      problem('cluster.name_taken', 'The name is taken', '', { name: ['There is a cluster of this name.'] }),
      400,
    )
    const { user } = open(cluster)
    await choose(user, 'Rename')
    const dialog = await screen.findByRole('dialog', { name: 'Rename prod-eu' })
    expect(within(dialog).getByRole('button', { name: 'Rename' })).toBeDisabled()
    await user.clear(within(dialog).getByRole('textbox', { name: 'Name' }))
    await user.type(within(dialog).getByRole('textbox', { name: 'Name' }), 'prod-us')
    await user.click(within(dialog).getByRole('button', { name: 'Rename' }))
    expect(await within(dialog).findByText('There is a cluster of this name.')).toBeInTheDocument()
    const calls = answer('patch', 'clusters/c1/', { ...cluster, name: 'prod-us' })
    await user.click(within(dialog).getByRole('button', { name: 'Rename' }))
    await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
    expect(calls[0]?.body).toEqual({ name: 'prod-us' })
  })
  test('a mirror is set in its settings', async () => {
    const calls = answer('patch', 'clusters/c1/', { ...cluster, image_mirror: 'mirror.test' })
    const { user } = open(cluster)
    await choose(user, 'Edit Image mirror')
    await user.type(await screen.findByRole('textbox', { name: 'Registry' }), 'mirror.test{Enter}')
    await waitFor(() => expect(calls[0]?.body).toEqual({ image_mirror: 'mirror.test' }))
  })
  test('its credential is replaced with the context chosen', async () => {
    answer('post', 'organizations/tern/clusters/inspect/', read)
    const calls = answer(
      'post',
      'clusters/c1/credential/',
      { id: 'o1', subject: { type: 'cluster', id: 'c1', name: 'prod-eu' } },
      202,
    )
    answer('get', 'operations/o1/', problem('x', 'On the way', ''), 404)
    const { user, path } = open(cluster)
    await choose(user, 'Replace credential')
    const dialog = await screen.findByRole('dialog', { name: 'Replace the credential of prod-eu' })
    await user.click(within(dialog).getByRole('radio', { name: /Upload a kubeconfig/ }))
    expect(within(dialog).getByRole('button', { name: 'Replace' })).toBeDisabled()
    await user.click(within(dialog).getByRole('textbox', { name: 'Kubeconfig' }))
    await user.paste('y')
    await user.click(await within(dialog).findByRole('radio', { name: /ci/ }))
    await waitFor(() => expect(within(dialog).getByRole('button', { name: 'Replace' })).toBeEnabled())
    await user.click(within(dialog).getByRole('button', { name: 'Replace' }))
    await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
    expect(calls[0]?.body).toEqual({ kubeconfig: 'y', context: 'ci' })
  })
  test('removing one with services needs its name typed', async () => {
    const calls = answer(
      'delete',
      'clusters/c1/',
      { id: 'o1', subject: { type: 'cluster', id: 'c1', name: 'prod-eu' } },
      202,
    )
    const { user } = open(cluster, '/o/tern/clusters/c1?do=remove')
    const dialog = await screen.findByRole('dialog', { name: 'Remove prod-eu?' })
    const button = within(dialog).getByRole('button', { name: 'Remove and stop managing its services' })
    expect(button).toBeDisabled()
    await user.type(within(dialog).getByRole('textbox'), 'prod-eu')
    answer('get', 'operations/o1/', problem('x', 'On the way', ''), 404)
    await user.click(button)
    await waitFor(() => expect(calls[0]?.url.search).toBe('?forget=true'))
  })
  test('a practice cluster is labelled and can be told to fail', async () => {
    answer('get', 'clusters/c1/practice/', { fail: null, ready_seconds: 5 })
    const calls = answer('patch', 'clusters/c1/practice/', { fail: 'quota', ready_seconds: 5 })
    const { user } = open({ ...cluster, is_practice: true })
    expect(await screen.findByText(clusterTexts.practice)).toBeInTheDocument()
    await user.click(await screen.findByRole('radio', { name: /Quota/ }))
    await waitFor(() => expect(calls[0]?.body).toEqual({ fail: 'quota' }))
    expect(await screen.findByRole('radio', { name: /Quota/ })).toBeChecked()
  })
})

test('existing Helm releases are listed and can be adopted', async () => {
  answer('get', 'clusters/c1/', cluster)
  const release = {
    name: 'shop',
    namespace: 'web',
    revision: 3,
    status: 'deployed',
    changed_at: null,
    chart: 'store',
    version: '1.2.0',
    app_version: '',
    health: 'healthy',
    reason: '',
  }
  answer('get', 'clusters/c1/releases/', { results: [release, { ...release, name: 'broken', status: 'failed' }] })
  const calls = answer(
    'post',
    'clusters/c1/releases/adopt/',
    { id: 'o1', kind: 'adopt', state: 'queued', subject: { type: 'none', id: 'c1', name: 'shop' } },
    202,
  )
  answer('get', 'operations/o1/', problem('x', 'On the way', ''), 404)
  const { user, path } = renderAt('/o/tern/clusters/c1/releases')
  expect(await screen.findByRole('button', { name: 'Adopt broken' })).toBeDisabled()
  await user.click(screen.getByRole('button', { name: 'Adopt shop' }))
  const dialog = await screen.findByRole('dialog', { name: 'Adopt shop?' })
  await user.click(within(dialog).getByRole('button', { name: 'Adopt' }))
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
  expect(calls[0]?.body).toEqual({ name: 'shop', namespace: 'web' })
})

test('the release of another portal is taken over', async () => {
  answer('get', 'clusters/c1/', cluster)
  const release = { name: 'shop', namespace: 'web', status: 'deployed', health: 'healthy', of_other_portal: true }
  answer('get', 'clusters/c1/releases/', { results: [release] })
  const calls = answer('post', 'clusters/c1/releases/adopt/', problem('x', 'Not now', ''), 409)
  const { user } = renderAt('/o/tern/clusters/c1/releases')
  await user.click(await screen.findByRole('button', { name: 'Take over shop' }))
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Take over' }))
  await waitFor(() => expect(calls[0]?.body).toEqual({ name: 'shop', namespace: 'web', take_over: true }))
})

test('a soak is requested with its seed, and publishes nothing', async () => {
  answer('get', 'clusters/c1/', cluster)
  answer('get', 'organizations/tern/services/', listOf([]))
  const calls = answer('post', 'clusters/c1/verify/', problem('x', 'Not now', ''), 409)
  const { user } = renderAt('/o/tern/clusters/c1')
  await user.click(await screen.findByRole('button', { name: 'Verify…' }))
  const dialog = within(await screen.findByRole('dialog'))
  await user.click(dialog.getByLabelText(/Run the conformance tests/))
  await user.click(dialog.getByLabelText(/Publish the result/))
  await user.type(dialog.getByLabelText('Soak steps'), '25')
  await user.type(dialog.getByLabelText('Seed'), '0')
  await user.click(dialog.getByRole('button', { name: 'Verify' }))
  await waitFor(() => expect(calls[0]?.body).toMatchObject({ conformance: true, soak: 25, seed: 0, publish: false }))
})
