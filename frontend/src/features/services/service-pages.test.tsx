import { screen, waitFor, within } from '@testing-library/react'
import { HttpResponse, http, type JsonBodyType } from 'msw'
import type { Operation, PlanResult, Remedy, Removal, Service } from '../../api/types'
import { formTexts } from '../../lib/form/texts'
import { operationVerbs, sharedTexts } from '../../lib/texts'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, listOf, problem, server, session } from '../../test/server'
import { serviceTexts } from './rules/texts'

const service: Service = {
  id: 's1',
  name: 'orders',
  organization: 'tern',
  cluster: { id: 'c1', name: 'prod-eu', is_practice: false, reachable: true },
  namespace: 'tern-orders',
  package: { name: 'kafka', provider: 'anywhere', title: 'Kafka', icon_url: '', provider_name: 'Anywhere' },
  version: '1.0.0',
  version_state: 'listed',
  version_reason: '',
  successor: '',
  server_version: '4.3.1',
  installed: true,
  is_standby: false,
  has_runs: false,
  is_job: false,
  has_variables: false,
  has_scheduled_commands: false,
  has_deployments: false,
  has_model_versions: false,
  has_access: false,
  stack: null,
  bound_to: [],
  availability: null,
  bound_by: [],
  costs: [],
  plan: 'standard',
  desired: { version: '1.0.0', plan: 'standard', generation: 1, replicas: { broker: 3 } },
  operation: null,
  health: {
    verdict: 'degraded',
    code: '',
    reason: 'broker-2 is away; 2 of 3 serve.',
    since: '2026-11-21T13:48:00Z',
    observed_at: '2026-11-21T14:00:00Z',
    stale: false,
  },
  scaling: [
    {
      component: 'broker',
      title: 'Brokers',
      replicas: 3,
      minimum: 1,
      maximum: 5,
      allowed: [1, 3, 5],
      in: 'refused',
      out: 'free',
      reason: 'Brokers hold data.',
    },
  ],
  update: null,
  state: 'present',
  data_kept: [],
  restorable_until: null,
  delete_data_at: null,
  labels: {},
  created_at: '2026-11-01T00:00:00Z',
  created_by: 'mira@tern.example',
}
const plan: PlanResult = {
  changes: [
    {
      object: { kind: 'StatefulSet', name: 'orders', namespace: 'tern-orders' },
      action: 'change',
      diff: '-  replicas: 3\n+  replicas: 5',
      effect: 'starts 2 more pods',
      severity: 'none',
    },
  ],
  refusals: [],
  summary: '1 object changes',
}
const item = (kind: string, name: string, over = {}) => ({ kind, name, size: null, made_at: null, note: '', ...over })
const removal: Removal = {
  deleted: [item('StatefulSet', 'orders'), item('Service', 'orders')],
  data: [item('PersistentVolumeClaim', 'data-orders-0', { size: '21474836480' })],
  kept: [item('Job', 'prepare', { note: 'Made by a hook of the package.' })],
  notes: [],
  is_current: true,
}
const started = (id: string, kind = 'scale') => ({
  id,
  kind,
  state: 'queued',
  subject: { type: 'service', id: 's1', name: 'orders' },
})
const planned = (result: PlanResult): Partial<Operation> => ({
  id: 'p1',
  kind: 'plan',
  state: 'succeeded',
  result,
  error: null,
})

function given(over: Partial<Service> = {}): void {
  answer('get', 'services/s1/', { ...service, ...over })
  answer('get', 'services/s1/objects/', {
    observed_at: '2026-11-21T14:00:00Z',
    claims: [{ name: 'data-broker-0', phase: 'Bound', size: '20Gi', storage_class: 'gp3' }],
    others: [],
    workloads: [
      {
        kind: 'StatefulSet',
        name: 'orders',
        component: 'broker',
        title: 'Broker',
        ready: 0,
        desired: 1,
        verdict: 'failed',
        reason: 'image not found',
        pods: [
          {
            name: 'orders-0',
            phase: 'Pending',
            ready: false,
            node: 'n1',
            zone: 'a',
            restarts: 0,
            reason: 'ErrImagePull',
            message: 'image x not found',
            started_at: null,
          },
        ],
      },
    ],
  })
  answer('get', 'services/s1/nodes/', { results: [] })
  answer('get', 'services/s1/procedures/', { results: [] })
  answer('get', 'services/s1/pages/', { results: [], refusal: '' })
  answer('get', 'services/s1/alert-rules/', { state: 'none', detail: '', evaluated_at: null, rules: [] })
  answer('get', 'services/s1/connect/', {
    endpoints: [{ name: 'kafka', host: 'orders.tern-orders.svc', port: 9092, scope: 'inside', protocol: 'tcp' }],
    credential_keys: ['host', 'username', 'password'],
    public: { host: 'orders.tern-orders.svc' },
    credentials: null,
    snippets: [{ id: 'python', title: 'Python', language: 'python', text: 'import confluent_kafka' }],
    port_forward: 'kubectl port-forward svc/orders 9092',
  })
  answer('get', 'services/s1/forward/', {
    ports: [{ endpoint: 'kafka', node: null, host: 'orders.tern-orders.svc', port: 9092, is_fixed: false }],
    clients: [{ name: 'kcat', endpoint: '', arguments: [], environment: {}, file: '', install: '' }],
    snippets: [],
    is_practice: false,
  })
  answer('get', 'organizations/tern/operations/', listOf([]))
  answer('get', 'services/s1/values/', { values: {}, volumes: [{ name: 'data', path: 'disk.size', size: '20Gi' }] })
  answer('get', 'catalog/packages/kafka/', {
    plans: ['Small', 'Standard'].map((title) => ({ name: title.toLowerCase(), title })),
  })
  answer('get', 'organizations/tern/clusters/', listOf([]))
  answer('get', 'services/s1/uninstall/', removal)
}
/** Stubs the operation with a 404, since these tests do not cover the operation page. */
const swallowOperation = (id: string) => answer('get', `operations/${id}/`, problem('x', 'On the way', ''), 404)

function asRole(role: string): void {
  const person = {
    ...session,
    user: session.user && { ...session.user, organizations: [{ slug: 'tern', name: 'Tern', role }] },
  }
  server.use(http.get('*/api/v1/auth/session/', () => HttpResponse.json(person as unknown as JsonBodyType)))
}

// Compiling a lazy page can take longer than a test waits for it.
beforeAll(async () => {
  await Promise.all([
    import('./service-layout'),
    import('./overview/overview-page'),
    import('./components/change-form'),
  ])
}, 120_000)

describe('the overview', () => {
  test('shows the state, the address and the pods', async () => {
    given()
    renderAt('/o/tern/services/s1')
    const facts = await screen.findByRole('region', { name: 'Current state' })
    expect(screen.getByText(/Standard, 3 brokers/)).toHaveTextContent('Kafka 4.3.1 on prod-eu')
    expect(await screen.findByText('orders.tern-orders.svc:9092')).toBeInTheDocument()
    expect(facts).toHaveTextContent('broker-2 is away; 2 of 3 serve.')
    expect(await screen.findByText(/image x not found/)).toBeInTheDocument()
    expect(screen.getByText('20 GiB, gp3, bound')).toBeInTheDocument()
    expect(await violations()).toEqual([])
  })
  test('shows the last events without the routine ones', async () => {
    given()
    const entry = (title: string, kind: string, severity: string) => ({
      id: title,
      at: service.created_at,
      title,
      kind,
      severity,
    })
    const entries = [
      entry('Pulled', 'event', 'info'),
      entry('BackOff', 'event', 'warning'),
      entry('Install', 'operation', 'info'),
    ]
    answer('get', 'services/s1/timeline/', { entries })
    renderAt('/o/tern/services/s1')
    await screen.findByText('BackOff')
    expect([screen.queryByText('Install') !== null, screen.queryByText('Pulled')]).toEqual([true, null])
  })
  test('leads to the log of a container that crashes', async () => {
    given({ health: { ...service.health, verdict: 'failed', code: 'container.exited' } })
    renderAt('/o/tern/services/s1')
    const link = await screen.findByRole('link', { name: 'Show its last log lines' })
    expect(link).toHaveAttribute('href', '/o/tern/services/s1/logs')
    expect(await screen.findByRole('link', { name: /orders-0/ })).toHaveAttribute(
      'href',
      '/o/tern/services/s1/logs?pod=orders-0',
    )
  })
  test('of a service whose install was refused does not say that it was installed', async () => {
    given({
      operation: {
        ...started('o7', 'install'),
        state: 'failed',
        error: { title: 'Quota exceeded', next: [] as Remedy[] },
      } as Operation,
    })
    renderAt('/o/tern/services/s1/settings')
    expect(await screen.findByText(`orders ${operationVerbs.install.undone}`)).toBeInTheDocument()
    expect((await screen.findByText(serviceTexts.requested)).nextSibling).toHaveTextContent(
      '1 Nov by mira@tern.example',
    )
    expect(screen.queryByText(serviceTexts.installed)).not.toBeInTheDocument()
  })
  test('keeps its error during a retry', async () => {
    answer('get', 'services/s1/', problem('portal.broken', 'Unexpected response from Anywhere', ''), 500)
    const { user } = renderAt('/o/tern/services/s1')
    await screen.findByRole('heading', { level: 1, name: 'Unexpected response from Anywhere' })
    server.use(http.get('*/api/v1/services/s1/', () => new Promise<never>(() => undefined)))
    await user.click(screen.getByRole('button', { name: 'Retry' }))
    await waitFor(() =>
      expect(screen.getByRole('heading', { level: 1, name: 'Unexpected response from Anywhere' })).toBeInTheDocument(),
    )
    expect(screen.queryByRole('group', { name: 'Loading the service' })).not.toBeInTheDocument()
  })
  test('truncates a long pod name in the middle, so that its end stays visible', async () => {
    given()
    answer('get', 'services/s1/objects/', {
      observed_at: null,
      claims: [],
      others: [],
      workloads: [
        {
          kind: 'Deployment',
          name: 'proxy',
          component: 'proxy',
          title: '',
          ready: 1,
          desired: 1,
          verdict: 'healthy',
          reason: '',
          pods: [
            {
              name: 'cache-proxy-58c8d4f9b-x7k2p',
              phase: 'Running',
              ready: true,
              node: 'n1',
              zone: 'a',
              restarts: 0,
              reason: '',
              message: '',
              started_at: null,
            },
          ],
        },
      ],
    })
    renderAt('/o/tern/services/s1')
    const end = await screen.findByText('-x7k2p')
    expect(end).not.toHaveClass('clip')
    expect(end.parentElement).toHaveTextContent('cache-proxy-58c8d4f9b-x7k2p')
  })
  test('links from a failed operation to the recovery actions', async () => {
    given({
      operation: {
        ...started('o7', 'change'),
        state: 'failed',
        error: { title: 'Quota exceeded', next: [] as Remedy[] },
      } as Operation,
    })
    renderAt('/o/tern/services/s1')
    expect(await screen.findByText('Quota exceeded')).toBeInTheDocument()
    expect(screen.getByRole('link', { name: 'View details' })).toHaveAttribute('href', '/o/tern/operations/o7')
  })
  test('scales after showing the plan', async () => {
    given()
    const plans = answer('post', 'services/s1/plan/', planned(plan), 202)
    const calls = answer('post', 'services/s1/scale/', started('o1'), 202)
    swallowOperation('o1')
    const { user, path } = renderAt('/o/tern/services/s1/settings/plan')
    const stepper = await screen.findByRole('group', { name: 'Brokers' })
    expect(within(stepper).getByRole('button', { name: 'One fewer' })).toBeDisabled()
    expect(screen.getByText('Brokers hold data.')).toBeInTheDocument()
    await user.click(within(stepper).getByRole('button', { name: '2 more' }))
    expect(screen.getByText(sharedTexts.largestSize(5))).toBeInTheDocument()
    await user.click(screen.getByRole('button', { name: 'Scale to 5' }))
    const dialog = await screen.findByRole('dialog', { name: 'Scale brokers of orders from 3 to 5' })
    expect(await within(dialog).findByText('starts 2 more pods')).toBeInTheDocument()
    expect(await violations()).toEqual([])
    expect(plans[0]?.body).toEqual({ component: 'broker', replicas: 5 })
    expect(calls).toHaveLength(0)
    await user.click(within(dialog).getByRole('button', { name: 'Scale to 5' }))
    await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
    expect(calls[0]?.body).toEqual({ component: 'broker', replicas: 5 })
  })
  test('a refused plan shows the reason and cannot be applied', async () => {
    given()
    answer(
      'post',
      'services/s1/plan/',
      planned({
        changes: [],
        summary: '',
        refusals: [{ code: 'guard', detail: 'There is no room for 5.', way: 'Add a node.' }],
      }),
      202,
    )
    const { user } = renderAt('/o/tern/services/s1/settings/plan')
    await user.click(
      within(await screen.findByRole('group', { name: 'Brokers' })).getByRole('button', { name: '2 more' }),
    )
    await user.click(screen.getByRole('button', { name: 'Scale to 5' }))
    const dialog = await screen.findByRole('dialog')
    expect(await within(dialog).findByText('There is no room for 5.')).toBeInTheDocument()
    expect(within(dialog).getByText('Add a node.')).toBeInTheDocument()
    expect(within(dialog).getByRole('button', { name: 'Scale to 5' })).toBeDisabled()
  })
  test('a viewer sees who may scale', async () => {
    asRole('viewer')
    given()
    renderAt('/o/tern/services/s1/settings/plan')
    expect(await screen.findByText(serviceTexts.whoMayScale)).toBeInTheDocument()
  })
})

describe('pod roles, resource requests and procedures of the package', () => {
  const repair = {
    name: 'repair',
    title: 'Repair',
    summary: 'Compares all copies.',
    danger: 'The service is slower meanwhile.',
  }
  test('the overview shows role and lag, and the plan its resource requests', async () => {
    given({
      costs: [
        { unit: 'cpu', each: '1', times: 3 },
        { unit: 'disk', each: '20 GiB', times: 3 },
      ],
    })
    answer('get', 'services/s1/nodes/', {
      results: [
        {
          name: 'orders-0',
          component: 'broker',
          title: 'Broker',
          ready: true,
          node: 'n1',
          zone: 'a',
          role: 'leader',
          lag: { value: 12, unit: 'records' },
          problem: '',
        },
      ],
    })
    const { user } = renderAt('/o/tern/services/s1')
    expect(await screen.findByText(`leader · ${serviceTexts.behind('12 records')}`)).toBeInTheDocument()
    await user.click(
      within(screen.getByRole('navigation', { name: 'Service' })).getByRole('link', { name: 'Settings' }),
    )
    await user.click(await screen.findByRole('link', { name: 'Size and scaling' }))
    expect(await screen.findByRole('region', { name: 'Plan' })).toHaveTextContent(
      serviceTexts.requests(['3 × 1 CPU', '3 × 20 GiB disk']),
    )
    expect(await violations()).toEqual([])
  })
  test('a procedure runs after its warning was shown', async () => {
    given({ scaling: [] })
    answer('get', 'services/s1/procedures/', { results: [repair] })
    const calls = answer('post', 'services/s1/procedures/repair/', started('o9', 'procedure'), 202)
    swallowOperation('o9')
    const { user } = renderAt('/o/tern/services/s1')
    await user.click(await within(await screen.findByRole('main')).findByRole('button', { name: 'Actions' }))
    await user.click(await screen.findByRole('menuitem', { name: 'Repair' }))
    const dialog = await screen.findByRole('dialog', { name: 'Repair: orders' })
    expect(dialog).toHaveTextContent('The service is slower meanwhile.')
    expect(calls).toHaveLength(0)
    await user.click(within(dialog).getByRole('button', { name: 'Repair' }))
    await waitFor(() => expect(calls).toHaveLength(1))
  })
  test('the focus returns to the menu when the dialog it opened is closed', async () => {
    given({ scaling: [] })
    answer('get', 'services/s1/procedures/', { results: [repair] })
    const { user, search } = renderAt('/o/tern/services/s1')
    const more = await within(await screen.findByRole('main')).findByRole('button', { name: 'Actions' })
    for (const [item, dialog] of [
      ['Repair', 'Repair: orders'],
      ['Restart', 'Restart orders?'],
    ] as const) {
      await user.click(more)
      await user.click(await screen.findByRole('menuitem', { name: item }))
      await screen.findByRole('dialog', { name: dialog })
      await user.keyboard('{Escape}')
      await waitFor(() => expect(screen.queryByRole('dialog')).not.toBeInTheDocument())
      await waitFor(() => expect(more).toHaveFocus())
      expect(search()).toEqual({})
    }
  })
  test('a procedure is found by the keyboard from the page of its service', async () => {
    given({ scaling: [] })
    answer('get', 'services/s1/procedures/', { results: [repair] })
    for (const list of [
      'organizations/tern/services/summaries/',
      'organizations/tern/stacks/',
      'organizations/tern/clusters/',
      'catalog/packages/',
    ])
      answer('get', list, listOf([]))
    const { user, search } = renderAt('/o/tern/services/s1/connect')
    await screen.findByText('orders.tern-orders.svc:9092')
    await user.keyboard('{Control>}k{/Control}')
    await user.type(await screen.findByRole('combobox'), 'repair')
    await user.click(await screen.findByRole('option', { name: /Repair/ }))
    expect(await screen.findByRole('dialog', { name: 'Repair: orders' })).toBeInTheDocument()
    expect(search()).toEqual({ run: 'repair' })
  })
  test('a procedure is disabled while an operation is running', async () => {
    given({ scaling: [], operation: { ...started('o1'), state: 'running', steps: [] } as unknown as Operation })
    answer('get', 'services/s1/procedures/', { results: [repair] })
    const { user } = renderAt('/o/tern/services/s1')
    await user.click(await within(await screen.findByRole('main')).findByRole('button', { name: 'Actions' }))
    expect(await screen.findByRole('menuitem', { name: /Repair/ })).toHaveAttribute('data-disabled', 'true')
  })
})

test.each([
  [
    { health: { ...service.health, verdict: 'healthy' as const } },
    ['Restart', 'Suspend', 'Scale', 'Move to another cluster', 'Probe', 'Run chart tests', 'Mute alerts'],
  ],
  [
    { desired: { ...service.desired, generation: 2 } },
    [
      'Retry',
      'Restart',
      'Suspend',
      'Scale',
      'Move to another cluster',
      'Roll back',
      'Probe',
      'Run chart tests',
      'Mute alerts',
    ],
  ],
])('Retry and Roll back are offered only when they apply', async (over, offered) => {
  given(over)
  answer('get', 'services/s1/history/', listOf([{ revision: 1, status: 'superseded', can_roll_back: true }]))
  const { user } = renderAt('/o/tern/services/s1')
  await user.click(await screen.findByRole('button', { name: 'Actions' }))
  await waitFor(() => expect(screen.getAllByRole('menuitem').map((item) => item.textContent)).toEqual(offered))
})

test('the plan and the size of the volumes are changed without the form', async () => {
  given()
  answer('get', 'services/s1/sizes/', { results: [] })
  const plans = answer('post', 'services/s1/plan/', planned(plan), 202)
  const { user } = renderAt('/o/tern/services/s1/settings/plan')
  await user.click(await screen.findByRole('radio', { name: 'Small' }))
  await user.click(screen.getByRole('button', { name: 'Change to Small' }))
  await screen.findByText(plan.summary)
  await user.click(screen.getByRole('button', { name: 'Cancel' }))
  expect(await screen.findByRole('button', { name: 'Expand' })).toBeDisabled()
  await user.type(screen.getByLabelText('Size of each data volume, in GiB'), '0{Enter}')
  await waitFor(() =>
    expect(plans.map(({ body }) => body)).toEqual([
      { plan: 'small', merge: true },
      { values: { disk: { size: '200Gi' } }, merge: true },
    ]),
  )
})

test('a name that several services have leads to the list of them', async () => {
  answer('get', 'services/orders/*', problem('not_found', 'Not found', ''), 404)
  answer('get', 'organizations/tern/services/summaries/', listOf([service, { ...service, id: 's2' }]))
  const { path, search } = renderAt('/o/tern/services/orders')
  await waitFor(() => expect([path(), search()]).toEqual(['/o/tern/services', { q: 'orders' }]))
})

test('an open support request is shown with its view count', async () => {
  given()
  const at = '2026-11-21T14:00:00Z'
  const views = [{ at, by: 'mira@acme.example', what: 'status' }]
  const request = { id: 'r1', provider_name: 'Acme', created_at: at, expires_at: '2126-11-21T14:00:00Z', messages: [] }
  answer('get', 'services/s1/support/', listOf([{ ...request, is_open: true, shows_logs: false, views }]))
  renderAt('/o/tern/services/s1/settings/support')
  expect(await screen.findByText(/^1 view\b/)).toBeVisible()
  expect(screen.queryByRole('button', { name: 'Ask for support' })).not.toBeInTheDocument()
})

describe('connect', () => {
  test('a service without an address says so once it is up', async () => {
    given({ health: { ...service.health, verdict: 'healthy' } })
    const nothing = {
      endpoints: [],
      credential_keys: [],
      public: {},
      credentials: null,
      snippets: [],
      port_forward: '',
    }
    answer('get', 'services/s1/connect/', nothing)
    renderAt('/o/tern/services/s1/connect')
    expect(await screen.findByText(serviceTexts.noAddress)).toBeVisible()
    expect(screen.queryByRole('link', { name: 'Connect' })).not.toBeInTheDocument()
  })

  test('shows addresses at once and credentials only when asked for', async () => {
    given()
    const reveals = answer('post', 'services/s1/connect/reveal/', {
      credentials: { username: 'app', password: 'example-not-real' },
    })
    const { user } = renderAt('/o/tern/services/s1/connect')
    expect(await screen.findByText('orders.tern-orders.svc:9092')).toBeInTheDocument()
    expect(screen.getByLabelText('Python example')).toHaveTextContent('import confluent_kafka')
    expect(screen.queryByText('example-not-real')).not.toBeInTheDocument()
    expect(screen.getByText('orders.tern-orders.svc')).toBeInTheDocument()
    expect(screen.getAllByText('hidden')).toHaveLength(2)
    await user.click(screen.getByRole('button', { name: 'Copy host' }))
    await waitFor(async () => expect(await navigator.clipboard.readText()).toBe('orders.tern-orders.svc'))
    expect(reveals).toHaveLength(0)
    await user.click(screen.getByRole('button', { name: 'Show' }))
    expect(await screen.findByText('example-not-real')).toBeInTheDocument()
    expect(await violations()).toEqual([])
    await user.click(screen.getByRole('button', { name: 'Hide' }))
    expect(screen.queryByText('example-not-real')).not.toBeInTheDocument()
  })
  test('shows the credentials first, and local access last', async () => {
    given()
    const { user } = renderAt('/o/tern/services/s1/connect')
    expect(await screen.findByText('anywhere connect orders --exec kcat')).toBeInTheDocument()
    const titles = screen.getAllByRole('heading', { level: 2 }).map((title) => title.textContent)
    expect(titles.slice(0, 4)).toEqual(['Credentials', 'Addresses', 'Use it', serviceTexts.localAccess])
    await user.click(screen.getByRole('button', { name: 'Copy the command that forwards a port' }))
    await waitFor(async () => expect(await navigator.clipboard.readText()).toBe('anywhere connect orders --forward'))
  })
  test('names the DNS record of its domain', async () => {
    given()
    const records = [{ name: 'orders.example.org', type: 'A', value: '203.0.113.7' }]
    const domain = { host: 'orders.example.org', issuer: '', issuer_kind: '', tls_secret: '', gateway: '', records }
    const endpoints = [{ name: 'web', host: 'orders.tern-orders.svc', port: 80, scope: 'inside', protocol: 'http' }]
    answer('get', 'services/s1/connect/', { endpoints, credential_keys: [], snippets: [], public: {}, domain })
    renderAt('/o/tern/services/s1/connect')
    expect(await screen.findByText('orders.example.org A 203.0.113.7')).toBeInTheDocument()
  })
  test('links to the CLI install page and copies the sign-in command', async () => {
    given()
    const { user } = renderAt('/o/tern/services/s1/connect')
    expect(await screen.findByRole('link', { name: 'Install the command' })).toHaveAttribute(
      'href',
      '/docs/command-line',
    )
    await user.click(screen.getByRole('button', { name: 'Copy the sign-in command' }))
    const signIn = `anywhere login --server ${window.location.origin}`
    await waitFor(async () => expect(await navigator.clipboard.readText()).toBe(signIn))
  })
  test('an example that works inside the cluster says so, and what file it reads', async () => {
    given()
    const host = 'orders.tern-orders.svc'
    answer('get', 'services/s1/connect/', {
      endpoints: [{ name: 'sql', host, port: 5432, scope: 'inside', protocol: 'tcp' }],
      credential_keys: [],
      snippets: [
        { id: 'psql', title: 'psql', language: 'shell', text: `PGPASSWORD=$(cat ./password) psql -h ${host}` },
        { id: 'forward', title: 'Forward', language: 'shell', text: 'kubectl port-forward' },
      ],
    })
    const { user } = renderAt('/o/tern/services/s1/connect')
    const use = await screen.findByRole('region', { name: 'Use it' })
    expect(use).toHaveTextContent(serviceTexts.worksInside)
    expect(within(use).getByText('./password', { selector: 'p > code' })).toBeInTheDocument()
    await user.click(within(use).getByRole('button', { name: 'Forward' }))
    expect(use).not.toHaveTextContent(serviceTexts.worksInside)
    expect(use).not.toHaveTextContent('./password')
  })
  test('shows the port-forward command even when the ports cannot be loaded', async () => {
    given()
    answer('get', 'services/s1/forward/', problem('x', 'Broken', ''), 500)
    renderAt('/o/tern/services/s1/connect')
    expect(await screen.findByText('anywhere connect orders --forward')).toBeInTheDocument()
    expect(screen.getByText(serviceTexts.forwardsPort)).toBeInTheDocument()
  })
  test('copies the password without showing it', async () => {
    given()
    const reveals = answer('post', 'services/s1/connect/reveal/', {
      credentials: { username: 'app', password: 'example-not-real' },
    })
    const { user } = renderAt('/o/tern/services/s1/connect')
    await user.click(await screen.findByRole('button', { name: 'Copy password' }))
    await waitFor(async () => expect(await navigator.clipboard.readText()).toBe('example-not-real'))
    expect(reveals).toHaveLength(1)
    expect(screen.queryByText('example-not-real')).not.toBeInTheDocument()
  })
  test('says why when the cluster does not answer', async () => {
    given()
    answer(
      'post',
      'services/s1/connect/reveal/',
      problem('cluster.unreachable', 'prod-eu is unreachable', 'The credentials live there.'),
      503,
    )
    const { user } = renderAt('/o/tern/services/s1/connect')
    await user.click(await screen.findByRole('button', { name: 'Show' }))
    expect(await screen.findByRole('alert')).toHaveTextContent('prod-eu is unreachable')
  })
  test('a viewer is told who can see the credentials', async () => {
    asRole('viewer')
    given()
    renderAt('/o/tern/services/s1/connect')
    expect(await screen.findByText(serviceTexts.whoSeesCredentials)).toBeInTheDocument()
    expect(screen.queryByText(serviceTexts.localAccess)).not.toBeInTheDocument()
  })
})

test('an operator restarts a service and is offered no credentials', async () => {
  asRole('operator')
  given()
  renderAt('/o/tern/services/s1/connect?do=restart')
  expect(await screen.findByRole('dialog', { name: /Restart/ })).toBeInTheDocument()
  expect(await screen.findByText(serviceTexts.whoSeesCredentials)).toBeInTheDocument()
})

test('each tab shows the health, and the old events URL redirects to the activity', async () => {
  given()
  const { path } = renderAt('/o/tern/services/s1/events')
  const heading = await screen.findByRole('heading', { name: 'orders', level: 1 })
  expect(heading.parentElement).toHaveTextContent('Degraded')
  await waitFor(() => expect(path()).toBe('/o/tern/services/s1/activity'))
})

test('a revision rolls back after showing the plan', async () => {
  given()
  const revision = {
    at: '2026-11-20T00:00:00Z',
    by: null,
    kind: 'change',
    version: '1.0.0',
    server_version: '4.3.1',
    plan: 'standard',
    operation_id: 'o9',
    summary: '',
    can_roll_back: true,
  }
  answer(
    'get',
    'services/s1/history/',
    listOf([
      { ...revision, revision: 3, status: 'current', can_roll_back: false },
      { ...revision, revision: 2, status: 'superseded', summary: 'Retention 7 days' },
      { ...revision, revision: 1, status: 'superseded', can_roll_back: false },
    ]),
  )
  const plans = answer('post', 'services/s1/plan/', planned(plan), 202)
  const calls = answer('post', 'services/s1/rollback/', started('o1', 'rollback'), 202)
  swallowOperation('o1')
  const { user, path } = renderAt('/o/tern/services/s1/activity')
  expect(await screen.findByText('Cannot roll back to this revision')).toBeInTheDocument()
  expect(screen.getAllByText('4.3.1, package 1.0.0, standard')).toHaveLength(3)
  const row = within(screen.getByText('Retention 7 days').closest('tr') as HTMLElement)
  expect(row.getByText('by Anywhere').parentElement?.tagName).toBe('SPAN')
  expect(row.getByText('by Anywhere').previousElementSibling?.tagName).toBe('TIME')
  expect(await violations()).toEqual([])
  await user.click(screen.getByRole('button', { name: 'Roll back to this' }))
  const dialog = await screen.findByRole('dialog', { name: 'Roll back to revision 2' })
  await waitFor(() => expect(within(dialog).getByRole('button', { name: 'Roll back' })).toBeEnabled())
  await user.click(within(dialog).getByRole('button', { name: 'Roll back' }))
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
  expect([plans[0]?.body, calls[0]?.body]).toEqual([{ revision: 2 }, { revision: 2 }])
})

describe('values', () => {
  const schema = {
    type: 'object',
    properties: {
      replicas: {
        type: 'integer',
        title: 'Brokers',
        default: 3,
        minimum: 1,
        maximum: 5,
        'x-form': { order: 1, group: 'Basics', level: 'basic' },
      },
      auth: {
        type: 'object',
        properties: {
          password: {
            type: 'string',
            writeOnly: true,
            title: 'Password',
            'x-form': { order: 2, group: 'Basics', widget: 'password', level: 'basic' },
          },
        },
      },
    },
  }
  const arrange = () => {
    given()
    answer('get', 'services/s1/values/', {
      values: { auth: { password: { $secret: true } } },
      merged_yaml: 'replicas: 3\nauth:\n  password: ••••\n',
      defaults: {},
      schema,
      version: '1.0.0',
      plan: 'standard',
    })
    answer('get', 'clusters/c1/options/', { namespaces: [], storage_classes: [], ingress_classes: [] })
    answer('get', 'catalog/packages/kafka/', {
      name: 'kafka',
      title: 'Kafka',
      versions: [{ version: '1.0.0' }, { version: '1.1.0' }],
      plans: [
        { name: 'small', title: 'Small' },
        { name: 'standard', title: 'Standard' },
      ],
    })
    answer('get', 'catalog/packages/kafka/versions/:version/form/', {
      schema,
      values: { replicas: 3, auth: { password: '' } },
      values_yaml: '',
      plans: [{ name: 'standard', values: {} }],
      secrets: ['auth.password'],
    })
  }
  test('secrets are masked', async () => {
    arrange()
    renderAt('/o/tern/services/s1/settings/configuration')
    expect(await screen.findByLabelText('your values')).toHaveTextContent('password: ••••')
    expect(await violations()).toEqual([])
  })
  test('a change is planned first and sends no secret mask', async () => {
    arrange()
    const plans = answer('post', 'services/s1/plan/', planned(plan), 202)
    const calls = answer('patch', 'services/s1/', started('o1', 'change'), 202)
    swallowOperation('o1')
    const { user, path } = renderAt('/o/tern/services/s1/settings/configuration?do=change')
    const field = await screen.findByRole('spinbutton', { name: 'Brokers' })
    expect(await violations()).toEqual([])
    expect(screen.getByRole('button', { name: 'Review changes' })).toBeDisabled()
    await user.clear(field)
    await user.type(field, '5')
    await user.click(screen.getByRole('button', { name: 'Review changes' }))
    const dialog = await screen.findByRole('dialog', { name: 'Change orders' })
    await waitFor(() => expect(within(dialog).getByRole('button', { name: 'Apply changes' })).toBeEnabled())
    await user.click(within(dialog).getByRole('button', { name: 'Apply changes' }))
    await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
    expect([plans[0]?.body, calls[0]?.body]).toEqual([
      { values: { replicas: 5 }, merge: true },
      { values: { replicas: 5 } },
    ])
    expect(calls[0]?.headers.get('If-Match')).toBe('"1"')
  })
  test('the review names the values that change, each once', async () => {
    arrange()
    const values: PlanResult['values'] = [
      { what: 'value', path: 'replicas', before: 3, after: 5, to_default: false },
      { what: 'value', path: 'auth.password', before: '••••', after: '••••', to_default: false },
      { what: 'value', path: 'zone', before: 'a', after: 'b', to_default: true },
    ]
    answer('post', 'services/s1/plan/', planned({ ...plan, values }), 202)
    const { user } = renderAt('/o/tern/services/s1/settings/configuration?do=change')
    const field = await screen.findByRole('spinbutton', { name: 'Brokers' })
    await user.clear(field)
    await user.type(field, '5')
    await user.click(screen.getByRole('button', { name: 'Review changes' }))
    const dialog = within(await screen.findByRole('dialog', { name: 'Change orders' }))
    await dialog.findByText(plan.summary)
    expect(dialog.getAllByRole('listitem').map((each) => each.textContent)).toEqual([
      'replicas 3 → 5',
      'auth.password •••• → ••••',
      'zone a → b',
    ])
  })
  test.each([true, false])('an immutable field is locked only when the service is installed: %s', async (installed) => {
    arrange()
    answer('get', 'services/s1/', { ...service, installed })
    answer('get', 'catalog/packages/kafka/versions/:version/form/', {
      schema: {
        type: 'object',
        properties: {
          zone: { type: 'string', title: 'Zone', 'x-form': { group: 'Basics', order: 1, immutable: true } },
        },
      },
      values: { zone: 'b' },
      values_yaml: '',
      plans: [{ name: 'standard', values: {} }],
      secrets: [],
    })
    renderAt('/o/tern/services/s1/settings/configuration?do=change')
    const field = await screen.findByRole('textbox', { name: 'Zone' })
    if (installed) expect(field).toBeDisabled()
    else expect(field).toBeEnabled()
  })
  test('a default that only new services get is not shown as the value of this one', async () => {
    arrange()
    answer('get', 'catalog/packages/kafka/versions/:version/form/', {
      schema: { properties: { tls: { type: 'boolean', title: 'TLS', 'x-form': { group: 'Basics', order: 1 } } } },
      values: { tls: true },
      chart_values: { tls: false },
      plans: [],
      secrets: [],
    })
    renderAt('/o/tern/services/s1/settings/configuration?do=change')
    expect(await screen.findByRole('switch', { name: 'TLS' })).not.toBeChecked()
  })
  test('a conflict shows the concurrent change and reapplies the edit on top', async () => {
    arrange()
    answer('post', 'services/s1/plan/', planned(plan), 202)
    const edits = [
      {
        at: '2026-11-21T14:00:00Z',
        by: 'bob@tern.example',
        kind: 'change',
        summary: 'Change values',
        operation: 'o8',
        changes: [{ what: 'value', path: 'retention', before: 1, after: 7, to_default: false }],
      },
    ]
    answer(
      'patch',
      'services/s1/',
      { ...problem('service.changed_meanwhile', 'The service was changed meanwhile', ''), generation: 2, edits },
      412,
    )
    const { user, path } = renderAt('/o/tern/services/s1/settings/configuration?do=change')
    const field = await screen.findByRole('spinbutton', { name: 'Brokers' })
    await user.clear(field)
    await user.type(field, '5')
    await user.click(screen.getByRole('button', { name: 'Review changes' }))
    const dialog = within(await screen.findByRole('dialog', { name: 'Change orders' }))
    await waitFor(() => expect(dialog.getByRole('button', { name: 'Apply changes' })).toBeEnabled())
    await user.click(dialog.getByRole('button', { name: 'Apply changes' }))
    const told = await dialog.findByRole('alert')
    expect(told).toHaveTextContent('bob@tern.example')
    expect(told).toHaveTextContent('retention 1 → 7')
    expect(await violations()).toEqual([])
    answer('get', 'services/s1/', { ...service, desired: { ...service.desired, generation: 2 } })
    const calls = answer('patch', 'services/s1/', started('o1', 'change'), 202)
    swallowOperation('o1')
    await user.click(dialog.getByRole('button', { name: 'Apply my change to the latest values' }))
    await waitFor(() => expect(dialog.queryByRole('alert')).not.toBeInTheDocument())
    await waitFor(() => expect(dialog.getByRole('button', { name: 'Apply changes' })).toBeEnabled())
    await user.click(dialog.getByRole('button', { name: 'Apply changes' }))
    await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
    expect([calls[0]?.headers.get('If-Match'), calls[0]?.body]).toEqual(['"2"', { values: { replicas: 5 } }])
  })
  test('changing the plan asks whether to keep a custom size', async () => {
    arrange()
    answer('get', 'services/s1/values/', {
      values: { replicas: 2 },
      merged_yaml: '',
      defaults: {},
      schema,
      version: '1.0.0',
      plan: 'standard',
    })
    answer('get', 'services/s1/sizes/', {
      results: [{ kind: 'nodes', component: 'broker', title: 'Brokers', path: 'replicas', now: 2, plan: 1 }],
    })
    const plans = answer('post', 'services/s1/plan/', planned(plan), 202)
    const { user } = renderAt('/o/tern/services/s1/settings/configuration?do=change')
    await user.selectOptions(await screen.findByRole('combobox', { name: 'Plan' }), 'Small')
    expect(await screen.findByRole('radio', { name: /Keep the current size/ })).toBeChecked()
    await user.click(screen.getByRole('radio', { name: /As in the plan/ }))
    expect(await violations()).toEqual([])
    await user.click(screen.getByRole('button', { name: 'Review changes' }))
    await waitFor(() => expect(plans[0]?.body).toEqual({ plan: 'small', values: { replicas: null }, merge: true }))
  })
  test('a value outside its range is shown at its field, and no plan is requested', async () => {
    arrange()
    const plans = answer('post', 'services/s1/plan/', planned(plan), 202)
    const { user } = renderAt('/o/tern/services/s1/settings/configuration?do=change')
    const field = await screen.findByRole('spinbutton', { name: 'Brokers' })
    await user.clear(field)
    await user.type(field, '9')
    await user.click(screen.getByRole('button', { name: 'Review changes' }))
    expect(await screen.findAllByText(formTexts.maximum(5), { exact: false })).not.toHaveLength(0)
    expect(plans).toHaveLength(0)
  })
  test('invalid YAML blocks the review of the change', async () => {
    arrange()
    const { user } = renderAt('/o/tern/services/s1/settings/configuration?do=change')
    await user.click(await screen.findByRole('button', { name: 'Edit' }))
    await user.click(await screen.findByRole('textbox', { name: 'Values as YAML' }))
    await user.paste('replicas: 5\n')
    expect(screen.getByRole('button', { name: 'Review changes' })).toBeEnabled()
    await user.paste('- 1')
    expect(screen.getByRole('button', { name: 'Review changes' })).toBeDisabled()
    expect(screen.getAllByText(/Line 2: /)).not.toHaveLength(0)
  })
  test('values can be edited as YAML, with a diff', async () => {
    arrange()
    const { user } = renderAt('/o/tern/services/s1/settings/configuration?do=change')
    await user.click(await screen.findByRole('button', { name: 'Edit' }))
    await user.click(await screen.findByRole('textbox', { name: 'Values as YAML' }))
    await user.paste('replicas: 5\n')
    expect(await screen.findByRole('spinbutton', { name: 'Brokers' })).toHaveValue(5)
    await user.click(screen.getByRole('button', { name: 'Diff' }))
    expect(await screen.findByLabelText('Values that differ from the defaults')).toHaveTextContent(
      /- replicas: 3\s*\+ replicas: 5/,
    )
  })
})

describe('uninstall', () => {
  const listed = (dialog: HTMLElement, title: string) =>
    within(within(dialog).getByText(title).closest('details') as HTMLElement)
      .getAllByRole('listitem')
      .map((one) => one.textContent)
  test('lists what will be deleted and kept, before the click', async () => {
    given()
    const { user } = renderAt('/o/tern/services/s1?do=uninstall')
    const dialog = await screen.findByRole('dialog')
    await within(dialog).findByText('Deleted')
    expect(listed(dialog, 'Deleted')).toEqual(['StatefulSet orders', 'Service orders'])
    expect(listed(dialog, 'Retained')).toEqual([
      'PersistentVolumeClaim data-orders-0 · 20 GiB',
      'Job prepare Made by a hook of the package.',
    ])
    await user.click(within(dialog).getByRole('radio', { name: /Delete the data now/ }))
    expect(listed(dialog, 'Deleted')).toContain('PersistentVolumeClaim data-orders-0 · 20 GiB')
    expect(listed(dialog, 'Retained')).toEqual(['Job prepare Made by a hook of the package.'])
    expect(await violations()).toEqual([])
  })
  test('of a service that was never installed only removes it from the list', async () => {
    given({ installed: false })
    const calls = answer('post', 'services/s1/uninstall/', started('o1', 'uninstall'), 202)
    swallowOperation('o1')
    const { user } = renderAt('/o/tern/services/s1?do=uninstall')
    const dialog = await screen.findByRole('dialog', { name: 'Remove orders from the list?' })
    expect(screen.getAllByText(sharedTexts.notInstalled).length).toBeGreaterThan(0)
    await user.click(within(dialog).getByRole('button', { name: 'Remove from the list' }))
    await waitFor(() => expect(calls[0]?.body).toEqual({ delete_data: false }))
  })
  test('of a service on an unreachable cluster can be done without the cluster', async () => {
    given()
    answer('get', 'services/s1/uninstall/', {
      ...removal,
      is_current: false,
      notes: ['The cluster could not be read just now.'],
    })
    const calls = answer('post', 'services/s1/uninstall/', started('o1', 'uninstall'), 202)
    swallowOperation('o1')
    const { user } = renderAt('/o/tern/services/s1?do=uninstall')
    const dialog = await screen.findByRole('dialog')
    expect(await within(dialog).findByText('The cluster could not be read just now.')).toBeInTheDocument()
    await user.click(within(dialog).getByRole('radio', { name: /Only remove it from the list/ }))
    await user.click(within(dialog).getByRole('button', { name: 'Remove from the list' }))
    await waitFor(() => expect(calls[0]?.body).toEqual({ delete_data: false, forget: true }))
  })
  test('keeps the data unless told otherwise', async () => {
    given()
    const calls = answer('post', 'services/s1/uninstall/', started('o1', 'uninstall'), 202)
    swallowOperation('o1')
    const { user, path } = renderAt('/o/tern/services/s1?do=uninstall')
    const dialog = await screen.findByRole('dialog', { name: 'Uninstall orders?' })
    await user.click(within(dialog).getByRole('button', { name: 'Uninstall' }))
    await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
    expect(calls[0]?.body).toEqual({ delete_data: false })
  })
  test('deletes the data only after the name is typed', async () => {
    given()
    const calls = answer('post', 'services/s1/uninstall/', started('o1', 'uninstall'), 202)
    swallowOperation('o1')
    const { user } = renderAt('/o/tern/services/s1?do=uninstall')
    const dialog = await screen.findByRole('dialog')
    await user.click(within(dialog).getByRole('radio', { name: /Delete the data now/ }))
    const button = within(dialog).getByRole('button', { name: 'Uninstall and delete the data' })
    expect(button).toBeDisabled()
    await user.type(within(dialog).getByRole('textbox'), 'orders')
    await user.click(button)
    await waitFor(() => expect(calls[0]?.body).toEqual({ delete_data: true, confirm: 'orders' }))
  })
})

test('an unknown service shows a not-found page and is not requested again', async () => {
  vi.useFakeTimers({ shouldAdvanceTime: true })
  const calls = answer('get', 'services/s9/', problem('not_found', 'Not found', 'There is no such thing.'), 404)
  answer('get', 'organizations/tern/services/summaries/', listOf([]))
  answer('get', 'services/s9/connect/', problem('not_found', 'Not found', ''), 404)
  renderAt('/o/tern/services/s9')
  expect(await screen.findByRole('heading', { level: 1, name: sharedTexts.notFound })).toBeInTheDocument()
  await vi.advanceTimersByTimeAsync(30_000)
  expect(calls).toHaveLength(1)
})

test('an uninstalled service is not called suspended', async () => {
  given({ state: 'uninstalled' })
  renderAt('/o/tern/services/s1')
  const facts = await screen.findByRole('region', { name: 'Current state' })
  expect(within(facts).getByRole('status')).toHaveTextContent('Uninstalled')
  expect(screen.queryByText('Suspended')).not.toBeInTheDocument()
})

test('a recently deleted service is restored with one click, and a refusal is shown', async () => {
  given({ state: 'uninstalled', restorable_until: '2099-01-01T00:00:00Z', delete_data_at: '2099-01-01T00:00:00Z' })
  const taken = { status: 409, code: 'service.name_taken', title: 'This name is taken', detail: 'It was taken since.' }
  const calls = answer('post', 'services/s1/restore/', taken, 409)
  const { user } = renderAt('/o/tern/services/s1')
  await user.click(await screen.findByRole('button', { name: 'Restore orders' }))
  expect(await screen.findByRole('dialog', { name: 'orders was not restored' })).toHaveTextContent(taken.detail)
  expect(calls).toHaveLength(1)
  expect(screen.getByText(/then its data is deleted/)).toBeInTheDocument()
})

test('an uninstalled service links to a reinstall with its former settings', async () => {
  given({ state: 'uninstalled' })
  renderAt('/o/tern/services/s1')
  const again = new URL((await screen.findByRole<HTMLAnchorElement>('link', { name: 'Install again' })).href)
  expect(again.pathname).toBe('/o/tern/catalogue/kafka/install')
  expect(Object.fromEntries(again.searchParams)).toEqual({
    plan: 'standard',
    cluster: 'c1',
    name: 'orders',
    namespace: 'tern-orders',
    from: 's1',
  })
})

describe('a service of a stack', () => {
  const other = (id: string, name: string) => ({ id, name, title: 'Spark', verdict: 'healthy' as const })
  test('shows its stack and its bindings', async () => {
    given({ stack: { id: 'k1', name: 'data' }, bound_to: [], bound_by: [other('s2', 'data-spark')] })
    renderAt('/o/tern/services/s1/connect')
    expect(await screen.findByRole('link', { name: 'data' })).toHaveAttribute('href', '/o/tern/stacks/k1')
    expect(await screen.findByRole('heading', { name: serviceTexts.usedBy })).toBeInTheDocument()
    expect(screen.getByRole('link', { name: 'data-spark' })).toHaveAttribute('href', '/o/tern/services/s2')
    expect(screen.queryByRole('heading', { name: 'Uses' })).not.toBeInTheDocument()
    expect(await violations()).toEqual([])
  })
  test('that others are bound to is uninstalled only after a warning', async () => {
    given({ bound_by: [other('s2', 'data-spark'), other('s3', 'data-jupyter')] })
    const calls = answer('post', 'services/s1/uninstall/', started('o9', 'uninstall'), 202)
    swallowOperation('o9')
    const { user } = renderAt('/o/tern/services/s1?do=uninstall')
    const dialog = await screen.findByRole('dialog')
    expect(within(dialog).getByText(serviceTexts.othersBound(['data-spark', 'data-jupyter']))).toBeInTheDocument()
    await user.click(within(dialog).getByRole('button', { name: 'Uninstall' }))
    await waitFor(() => expect(calls[0]?.body).toEqual({ delete_data: false, force: true }))
  })
})

describe('the web pages of a service', () => {
  const page = (name: string) => ({
    name,
    title: name.toUpperCase(),
    found: false,
    url: `http://${name}-x.apps.localhost:8002/`,
    open_path: `/open/${name}-x`,
  })

  test('links the address outside of the cluster', async () => {
    given()
    const outside = { name: 'https', host: 'a.test', port: 443, scope: 'outside', protocol: 'https' }
    answer('get', 'services/s1/connect/', {
      endpoints: [{ ...outside, url: 'https://a.test/lab' }],
      credential_keys: [],
      snippets: [],
    })
    renderAt('/o/tern/services/s1')
    const link = await screen.findByRole('link', { name: 'https://a.test/lab' })
    expect(link).toHaveAttribute('href', 'https://a.test/lab')
  })

  test('is shared under a domain, after the plan', async () => {
    given()
    const domain = { host: '', issuer: '', issuer_kind: '', tls_secret: '', gateway: '', records: [] }
    answer('get', 'services/s1/connect/', { endpoints: [], credential_keys: [], snippets: [], domain })
    answer('get', 'services/s1/issuers/', { results: [{ kind: 'ClusterIssuer', name: 'letsencrypt' }] })
    const gateway = { name: 'infra/web', hosts: ['*.test'], is_encrypted: true }
    answer('get', 'services/s1/gateways/', { results: [gateway], preferred: 'infra/web' })
    const warning = { code: 'preflight.no_ingress', detail: 'No controller.', way: 'Install one.' }
    const result = { values: [], sizes: [], changes: [], refusals: [], warnings: [warning], summary: 'Changes.' }
    const planned = answer('post', 'services/s1/plan/', { id: 'o9', state: 'succeeded', result })
    const changed = answer('patch', 'services/s1/', { id: 'o10', kind: 'change', state: 'queued', subject: null }, 202)
    const { user } = renderAt('/o/tern/services/s1/settings/networking')
    await user.click(await screen.findByRole('button', { name: 'Expose on a domain' }))
    await user.click(screen.getByRole('button', { name: 'Continue' }))
    expect(screen.getByText(serviceTexts.wrongHost)).toBeVisible()
    await user.type(screen.getByLabelText('Domain'), 'https://a.test/')
    expect(
      await screen.findByText(`${serviceTexts.gatewayHosts(['*.test'])} ${serviceTexts.gatewayCertificate}`),
    ).toBeVisible()
    expect(screen.queryByLabelText('Certificate')).toBeNull()
    await user.selectOptions(screen.getByLabelText('Expose via'), 'An Ingress')
    await screen.findByRole('option', { name: 'Issued by letsencrypt' })
    await user.selectOptions(screen.getByLabelText('Certificate'), 'Issued by letsencrypt')
    await user.click(screen.getByRole('button', { name: 'Continue' }))
    expect(await screen.findByText('No controller.')).toBeVisible()
    const asked = { host: 'a.test', issuer: 'letsencrypt', issuer_kind: 'ClusterIssuer' }
    expect(planned[0]?.body).toEqual({ domain: asked, merge: true })
    await user.click(screen.getByRole('button', { name: 'Expose' }))
    await waitFor(() => expect(changed[0]?.body).toEqual({ domain: asked }))
  })

  test('is shared from a link, such as that of the palette', async () => {
    given()
    const domain = { host: '', issuer: '', issuer_kind: '', tls_secret: '', gateway: '', records: [] }
    answer('get', 'services/s1/connect/', { endpoints: [], credential_keys: [], snippets: [], domain })
    answer('get', 'services/s1/issuers/', { results: [] })
    answer('get', 'services/s1/gateways/', { results: [], preferred: '' })
    const { user } = renderAt('/o/tern/services/s1?do=share')
    await screen.findByLabelText('Domain')
    await user.click(screen.getByRole('button', { name: 'Cancel' }))
    await waitFor(() => expect(screen.queryByLabelText('Domain')).toBeNull())
  })

  test('opens the only one in a new tab', async () => {
    given()
    answer('get', 'services/s1/pages/', { results: [page('lab')], refusal: '' })
    renderAt('/o/tern/services/s1')
    const link = await screen.findByRole('link', { name: 'Open' })
    expect(link).toHaveAttribute('href', '/open/lab-x')
    expect(link).toHaveAttribute('target', '_blank')
  })

  test('offers several in a menu, and says there why they do not open', async () => {
    given()
    answer('get', 'services/s1/pages/', { results: [page('master'), page('history')], refusal: 'Switched off.' })
    const { user } = renderAt('/o/tern/services/s1')
    await user.click(await screen.findByRole('button', { name: 'Open' }))
    const item = await screen.findByRole('menuitem', { name: /HISTORY/ })
    expect(item).toHaveTextContent('Switched off.')
    expect(item).toBeDisabled()
  })
})

test.each([
  ['Probe', 'Probe', 'probe'],
  ['Run chart tests', 'Run tests', 'test'],
])('%s starts its operation and follows it', async (item, verb, kind) => {
  given()
  const subject = { type: 'service', id: 's1', name: 'orders' }
  answer('post', `services/s1/${kind}/`, { id: 'o9', kind, state: 'queued', subject }, 202)
  const { user, path } = renderAt('/o/tern/services/s1')
  await user.click(await within(await screen.findByRole('main')).findByRole('button', { name: 'Actions' }))
  await user.click(await screen.findByRole('menuitem', { name: item }))
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: verb }))
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o9'))
})

test('a restart is confirmed first and sends the displayed generation as If-Match', async () => {
  given()
  const subject = { type: 'service', id: 's1', name: 'orders' }
  const calls = answer('post', 'services/s1/restart/', { id: 'o9', kind: 'restart', state: 'queued', subject }, 202)
  const { user, path } = renderAt('/o/tern/services/s1')
  await user.click(await within(await screen.findByRole('main')).findByRole('button', { name: 'Actions' }))
  await user.click(await screen.findByRole('menuitem', { name: 'Restart' }))
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Restart' }))
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o9'))
  expect(calls.map((call) => call.headers.get('If-Match'))).toEqual(['"1"'])
})

test('the move dialog says that the environment stays behind', async () => {
  given()
  const { cluster, namespace } = service
  const environments = [{ id: 'e1', name: 'production', project: { name: 'shop' }, cluster, namespace }]
  answer('get', 'organizations/tern/projects/', listOf([{ name: 'shop', environments }]))
  const { user } = renderAt('/o/tern/services/s1')
  await user.click(await screen.findByRole('button', { name: 'Actions' }))
  await user.click(await screen.findByRole('menuitem', { name: 'Move to another cluster' }))
  expect(await screen.findByRole('dialog')).toHaveTextContent(`shop / production stays on ${cluster.name}.`)
})

describe('the Access tab', () => {
  const main = { name: 'app', access: 'owner', database: 'app', origin: 'main', rotated_at: null, is_rotating: false }
  const users = { refusal: '', levels: ['read', 'write'], databases: ['app'], after_leak: '', options: [] }

  test('a new user gets the options that are filled in', async () => {
    given({ has_access: true })
    const options = ['Topics', 'Groups'].map((title) => ({ name: title.toLowerCase(), title, description: '' }))
    const results = [{ ...main, used_by: [], options: { topics: 'clicks' } }]
    answer('get', 'services/s1/users/', { ...users, options, results })
    answer('get', 'services/s1/policies/', { policies: [], options: {}, actions: [], pause: null })
    const sent: unknown[] = []
    server.use(
      http.post('*/api/v1/services/s1/users/', async ({ request }) => {
        sent.push(await request.json())
        const fields = { 'options.topics': ['Not a topic.'] }
        return HttpResponse.json({ ...problem('access.invalid_option', 'Refused', ''), fields }, { status: 400 })
      }),
    )
    const { user } = renderAt('/o/tern/services/s1/access')
    await screen.findByText('Topics: clicks')
    await user.click(screen.getByRole('button', { name: 'Create a user' }))
    const dialog = within(await screen.findByRole('dialog'))
    await user.type(dialog.getByLabelText('Name'), 'shop')
    await user.type(dialog.getByLabelText('Topics'), 'a;b')
    await user.click(dialog.getByRole('button', { name: 'Create' }))
    await dialog.findByText('Not a topic.')
    expect(sent).toEqual([{ name: 'shop', access: 'write', database: '', options: { topics: 'a;b' } }])
  })

  test('keyspaces are called keyspaces', async () => {
    given({ has_access: true })
    answer('get', 'services/s1/users/', { ...users, results: [] })
    answer('get', 'services/s1/policies/', { policies: [], options: {}, actions: [], pause: null })
    answer('get', 'services/s1/reports/', { results: [{ name: 'databases', title: 'Keyspaces' }] })
    answer('get', 'services/s1/reports/databases/', { name: 'databases', columns: [], rows: [] })
    const { user } = renderAt('/o/tern/services/s1/access')
    await user.click(await screen.findByRole('button', { name: 'Create a keyspace' }))
    expect(await screen.findByRole('dialog', { name: 'Create a keyspace in orders' })).toBeInTheDocument()
  })

  test('a rotation names the services that will restart, and the main user cannot be deleted', async () => {
    given({ has_access: true })
    answer('get', 'services/s1/users/', { ...users, results: [{ ...main, used_by: [{ id: 's2', name: 'shop' }] }] })
    answer('get', 'services/s1/policies/', { policies: [], options: {}, actions: [], pause: null })
    const sent: unknown[] = []
    server.use(
      http.post('*/api/v1/services/s1/users/rotate/', async ({ request }) => {
        sent.push(await request.json())
        return HttpResponse.json(problem('access.not_possible', 'This is not possible now', ''), { status: 409 })
      }),
    )
    const { user } = renderAt('/o/tern/services/s1/access')
    await user.click(await screen.findByRole('button', { name: /^Rotate ?app/ }))
    const dialog = within(await screen.findByRole('dialog'))
    expect(dialog.getByText(/shop will restart with it/)).toBeVisible()
    await user.click(dialog.getByRole('button', { name: 'Rotate' }))
    await dialog.findByText('This is not possible now')
    expect(sent).toEqual([{ name: 'app', everything: false, overlap_minutes: 0 }])
    expect(screen.queryByText('Delete')).toBeNull()
  })
})
