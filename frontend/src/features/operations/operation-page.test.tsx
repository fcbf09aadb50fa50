import { screen, waitFor, within } from '@testing-library/react'
import { HttpResponse, http } from 'msw'
import type { Operation, OperationEvent } from '../../api/types'
import { operationVerbs, sharedTexts } from '../../lib/texts'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, type Call, listOf, problem, server, session } from '../../test/server'
import { operationTexts } from './rules/texts'

const operation: Operation = {
  id: 'o1',
  kind: 'install',
  state: 'running',
  subject: { type: 'service', id: 's1', name: 'orders-db' },
  organization: 'tern',
  requested_by: 'mira@tern.example',
  created_at: '2026-11-21T14:00:00Z',
  started_at: '2026-11-21T14:00:01Z',
  finished_at: null,
  deadline_at: null,
  summary: '',
  attempt: 1,
  generation: 0,
  changes: null,
  parent: null,
  superseded_by: null,
  applied: false,
  workloads: [],
  error: null,
  result: null,
  usual_seconds: 60,
  queue_position: null,
  can_cancel: true,
  steps: [
    {
      name: 'check',
      title: 'Check the cluster',
      state: 'done',
      started_at: '2026-11-21T14:00:01Z',
      finished_at: '2026-11-21T14:00:03Z',
      detail: 'It fits',
      operation: null,
    },
    {
      name: 'settle',
      title: 'Wait until it is healthy',
      state: 'running',
      started_at: '2026-11-21T14:00:03Z',
      finished_at: null,
      detail: '',
      operation: null,
    },
  ],
}
const service = {
  id: 's1',
  name: 'orders-db',
  organization: 'tern',
  cluster: { id: 'c1', name: 'prod-eu', is_practice: false, reachable: true },
  namespace: 'orders',
  package: { name: 'postgresql', title: 'PostgreSQL', icon_url: '' },
  version: '1.0.0',
  plan: 'small',
  desired: { version: '1.0.0', plan: 'small', generation: 1, replicas: {} },
  operation: null,
  scaling: [],
  update: null,
  state: 'present',
  data_kept: [],
  labels: {},
  created_at: '2026-11-21T14:00:00Z',
  created_by: null,
  health: { verdict: 'progressing', reason: 'Starting.', since: null, observed_at: null, stale: false },
}
const failed: Operation = {
  ...operation,
  state: 'failed',
  finished_at: '2026-11-21T14:01:00Z',
  can_cancel: false,
  error: {
    code: 'workload.image_not_found',
    title: 'The image postgres:99 was not found',
    detail: 'The registry has no such version.',
    whose: 'yours',
    kept: 'The volume.',
    cause: {
      kind: 'Pod',
      name: 'orders-db-0',
      reason: 'ErrImagePull',
      message: 'manifest unknown',
      log_tail: ['last line'],
    },
    next: [
      { action: 'retry', title: 'Retry', detail: 'If the registry was away.' },
      { action: 'change', title: 'Choose another version', detail: '' },
    ],
  },
}
beforeEach(() => {
  answer('get', 'services/s1/pages/', { results: [], refusal: '' })
})

const event = (seq: number, over: Partial<OperationEvent>): OperationEvent => ({
  seq,
  at: '2026-11-21T14:00:05Z',
  step: 'settle',
  level: 'info',
  event: 'log',
  message: '',
  data: null,
  ...over,
})

/** Streams the events and stays open, as the portal does until "done". A stream that ends makes the page refetch. */
function stream(events: OperationEvent[]): void {
  const messages = events.map((each) => `id: ${each.seq}\nevent: ${each.event}\ndata: ${JSON.stringify(each)}\n\n`)
  server.use(
    http.get('*/api/v1/operations/o1/events/', () => {
      const body = new ReadableStream({
        start: (opened) => opened.enqueue(new TextEncoder().encode(messages.join(''))),
      })
      return new HttpResponse(body, { headers: { 'Content-Type': 'text/event-stream' } })
    }),
  )
}

test('the time in a reason is shown in the local time zone', async () => {
  answer('get', 'operations/o1/', operation)
  const reason = 'The cluster cannot be reached, since 13:39 UTC on 21 November.'
  answer('get', 'services/s1/', { ...service, health: { ...service.health, verdict: 'unknown', reason } })
  stream([])
  renderAt('/o/tern/operations/o1')
  expect(await screen.findByText(/cannot be reached, since/)).not.toHaveTextContent('UTC')
})

test('shows the steps and the streamed events', async () => {
  answer('get', 'operations/o1/', operation)
  answer('get', 'services/s1/', service)
  stream([
    event(1, { message: 'pulling image' }),
    event(2, {
      event: 'workload',
      data: {
        workloads: [
          {
            kind: 'StatefulSet',
            name: 'orders-db',
            ready: 0,
            desired: 1,
            state: 'progressing',
            detail: 'pulling image',
          },
        ],
      },
    }),
  ])
  renderAt('/o/tern/operations/o1')
  expect(
    await screen.findByRole('heading', { level: 1, name: `${operationVerbs.install.doing} orders-db` }),
  ).toBeInTheDocument()
  expect(screen.getByText('Check the cluster')).toBeInTheDocument()
  expect(await within(screen.getByRole('log')).findByText('pulling image')).toBeInTheDocument()
  expect(await screen.findByRole('img', { name: 'orders-db: 0 of 1 ready' })).toBeInTheDocument()
  expect(await violations()).toEqual([])
})

test('an adoption ends with the service that it has made', async () => {
  const subject = { type: 'none', id: 'c1', name: 'orders-db' }
  const ended = { kind: 'adopt', state: 'succeeded', finished_at: '2026-11-21T14:01:00Z', result: { service: 's1' } }
  answer('get', 'operations/o1/', { ...operation, ...ended, subject })
  answer('get', 'services/s1/', { ...service, health: { ...service.health, reason: '3 pods ready.' } })
  stream([])
  renderAt('/o/tern/operations/o1')
  expect(await screen.findByRole('link', { name: 'Open the service' })).toHaveAttribute('href', '/o/tern/services/s1')
  expect(await screen.findByText('3 pods ready.')).toBeInTheDocument()
})

test('a finished install links to the web page of the service', async () => {
  answer('get', 'operations/o1/', { ...operation, state: 'succeeded', finished_at: '2026-11-21T14:01:00Z' })
  answer('get', 'services/s1/', service)
  answer('get', 'services/s1/pages/', {
    results: [{ name: 'lab', title: 'JupyterLab', open_path: '/open/lab-x' }],
    refusal: '',
  })
  stream([])
  renderAt('/o/tern/operations/o1')
  expect(await screen.findByRole('link', { name: 'Open' })).toHaveAttribute('href', '/open/lab-x')
  expect(screen.getByRole('link', { name: 'Connect' })).toBeInTheDocument()
  expect(await violations()).toEqual([])
})

test('refetches the operation when the stream reports that it is done', async () => {
  let reads = 0
  answer('get', 'operations/o1/', () =>
    reads++ === 0 ? operation : { ...operation, state: 'succeeded', finished_at: '2026-11-21T14:01:00Z' },
  )
  answer('get', 'services/s1/', service)
  stream([event(1, { event: 'done', data: { state: 'succeeded' } })])
  renderAt('/o/tern/operations/o1')
  expect(
    await screen.findByRole('heading', { level: 1, name: `orders-db ${operationVerbs.install.done}` }),
  ).toBeInTheDocument()
  expect(screen.getByRole('link', { name: 'Connect' })).toHaveAttribute('href', '/o/tern/services/s1/connect')
})

test('cancels after a confirmation that explains the effect', async () => {
  answer('get', 'operations/o1/', operation)
  answer('get', 'services/s1/', service)
  stream([])
  const calls = answer('post', 'operations/o1/cancel/', { ...operation, state: 'cancelling' }, 202)
  const { user } = renderAt('/o/tern/operations/o1')
  await user.click(await screen.findByRole('button', { name: 'Cancel' }))
  const dialog = await screen.findByRole('dialog')
  expect(dialog).toHaveTextContent(operationTexts.cancelling)
  await user.click(within(dialog).getByRole('button', { name: 'Cancel operation' }))
  await waitFor(() => expect(calls).toHaveLength(1))
  expect(calls[0]?.headers.get('Idempotency-Key')).toBeTruthy()
})

test("a failure shows the cause, what was kept, the cluster's message and the recovery actions", async () => {
  answer('get', 'operations/o1/', failed)
  answer('get', 'operations/o1/events/', listOf([event(1, { message: 'earlier line' })]))
  answer('get', 'services/s1/', service)
  const retries = answer('post', 'services/s1/retry/', { ...operation, id: 'o2' }, 202)
  answer('get', 'operations/o2/', { ...operation, id: 'o2', state: 'succeeded' })
  answer('get', 'operations/o2/events/', listOf([]))
  const { user, path } = renderAt('/o/tern/operations/o1')
  expect(await screen.findByRole('heading', { name: 'The image postgres:99 was not found' })).toBeInTheDocument()
  expect(screen.getByText('The volume.', { exact: false })).toBeInTheDocument()
  expect(screen.getByRole('region', { name: 'Message from the cluster' })).toHaveTextContent(
    'ErrImagePull: manifest unknown',
  )
  expect(screen.getByText('last line')).toBeInTheDocument()
  expect(await screen.findByText('earlier line')).toBeInTheDocument()
  expect(await violations()).toEqual([])
  expect(screen.getByRole('link', { name: 'Change values' })).toHaveAttribute(
    'href',
    '/o/tern/services/s1/settings/configuration?do=change',
  )
  await user.click(screen.getByRole('button', { name: 'Retry' }))
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o2'))
  expect(retries).toHaveLength(1)
})

test('permissions that are missing come as a manifest to copy, before the retry', async () => {
  const manifest = 'kind: ClusterRole\nrules: []\n'
  const next = [
    { action: 'grant', title: 'Grant the permissions', detail: 'Apply this manifest, then retry.', manifest },
    { action: 'retry', title: 'Retry', detail: '' },
  ]
  answer('get', 'operations/o1/', { ...failed, error: { ...failed.error, next } })
  answer('get', 'operations/o1/events/', listOf([]))
  answer('get', 'services/s1/', service)
  const { user } = renderAt('/o/tern/operations/o1')
  expect(await screen.findByRole('group', { name: 'manifest' })).toHaveTextContent('kind: ClusterRole')
  await user.click(screen.getByRole('button', { name: 'Copy manifest' }))
  expect(await navigator.clipboard.readText()).toBe(manifest)
  expect(screen.getByRole('button', { name: 'Retry' })).toBeEnabled()
  expect(await violations()).toEqual([])
})

test('the log of a finished operation is read to its end, page by page', async () => {
  answer('get', 'operations/o1/', failed)
  answer('get', 'services/s1/', service)
  const asked = answer('get', 'operations/o1/events/', ({ url }: Call) => ({
    results: url.searchParams.has('after')
      ? []
      : Array.from({ length: 500 }, (_, index) => ({ seq: index + 1, message: '' })),
  }))
  renderAt('/o/tern/operations/o1')
  await waitFor(() => expect(asked.map(({ url }) => url.search)).toEqual(['?limit=500', '?after=500&limit=500']))
})

test('a recovery action that needs consent is sent with the retry', async () => {
  const next = [{ action: 'adopt', title: 'Adopt it', detail: 'ConfigMap settings becomes a part of this service.' }]
  answer('get', 'operations/o1/', {
    ...failed,
    error: { ...failed.error, title: 'ConfigMap settings is there already', next },
  })
  answer('get', 'operations/o1/events/', listOf([]))
  answer('get', 'services/s1/', service)
  const retries = answer('post', 'services/s1/retry/', { ...operation, id: 'o2' }, 202)
  answer('get', 'operations/o2/', problem('x', 'On the way', ''), 404)
  const { user, path } = renderAt('/o/tern/operations/o1')
  await user.click(await screen.findByRole('button', { name: 'Adopt it' }))
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o2'))
  expect(retries[0]?.body).toEqual({ ways: ['adopt'] })
})

test('an applied change that is unhealthy is reported and rolls back in one click', async () => {
  const next = [
    { action: 'rollback', title: 'Roll back to revision 3', detail: 'The last working revision.', revision: 3 },
    ...(failed.error?.next ?? []),
  ]
  answer('get', 'operations/o1/', {
    ...failed,
    kind: 'change',
    applied: true,
    generation: 4,
    error: { ...failed.error, next },
  })
  answer('get', 'operations/o1/events/', listOf([]))
  answer('get', 'services/s1/', service)
  const calls = answer('post', 'services/s1/rollback/', { ...operation, id: 'o2' }, 202)
  answer('get', 'operations/o2/', problem('x', 'On the way', ''), 404)
  const { user, path } = renderAt('/o/tern/operations/o1')
  expect(
    await screen.findByRole('heading', {
      level: 1,
      name: sharedTexts.appliedButBroken(`orders-db ${operationVerbs.change.done}`),
    }),
  ).toBeInTheDocument()
  const [first] = within(screen.getByRole('region', { name: failed.error?.title })).getAllByRole('button')
  expect(first).toHaveTextContent('Roll back')
  await user.click(first as HTMLElement)
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o2'))
  expect([calls[0]?.body, calls[0]?.headers.get('If-Match')]).toEqual([{ revision: 3 }, '"4"'])
})

test.each(['failed', 'cancelled'])('an operator can retry a %s operation, and nothing more', async (state) => {
  const organizations = [{ slug: 'tern', name: 'Tern', role: 'operator' }]
  answer('get', 'auth/session/', { ...session, user: { ...session.user, organizations } })
  answer('get', 'operations/o1/', { ...failed, state })
  answer('get', 'operations/o1/events/', listOf([]))
  answer('get', 'services/s1/', service)
  renderAt('/o/tern/operations/o1')
  expect(await screen.findByRole('button', { name: 'Retry' })).toBeEnabled()
  expect(screen.queryByRole('link', { name: /Change values|Uninstall/ })).toBeNull()
})

test('a superseded operation links to the newer request', async () => {
  const error = {
    ...failed.error,
    title: 'Superseded by a newer request',
    detail: 'bob@tern.example asked for “Scale to 3” after it.',
    next: [],
  }
  answer('get', 'operations/o1/', { ...failed, kind: 'change', state: 'superseded', superseded_by: 'o5', error })
  answer('get', 'operations/o1/events/', listOf([]))
  answer('get', 'services/s1/', service)
  renderAt('/o/tern/operations/o1')
  expect(await screen.findByText(/bob@tern\.example asked for/)).toBeInTheDocument()
  expect(screen.getByRole('link', { name: 'Follow the newer request' })).toHaveAttribute(
    'href',
    '/o/tern/operations/o5',
  )
  expect(screen.queryByRole('button', { name: 'Retry' })).not.toBeInTheDocument()
})

test('a cancelled operation shows what was left and can be retried', async () => {
  answer('get', 'operations/o1/', {
    ...failed,
    state: 'cancelled',
    error: { ...failed.error, title: 'Cancelled', detail: 'Revision 1 stays.', kept: 'Revision 1 stays.', next: [] },
  })
  answer('get', 'operations/o1/events/', listOf([]))
  answer('get', 'services/s1/', service)
  const retries = answer('post', 'services/s1/retry/', { ...operation, id: 'o2' }, 202)
  answer('get', 'operations/o2/', problem('x', 'On the way', ''), 404)
  const { user, path } = renderAt('/o/tern/operations/o1')
  expect(await screen.findByText('Revision 1 stays.')).toBeInTheDocument()
  await user.click(screen.getByRole('button', { name: 'Retry' }))
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o2'))
  expect(retries).toHaveLength(1)
})

test('an unknown operation is reported as not found', async () => {
  answer(
    'get',
    'operations/o1/',
    problem('not_found', 'There is no such operation', 'It may belong to another organization.'),
    404,
  )
  renderAt('/o/tern/operations/o1')
  expect(await screen.findByText(sharedTexts.notFound)).toBeInTheDocument()
})

test('an unknown operation shows a not-found page and is not requested again', async () => {
  vi.useFakeTimers({ shouldAdvanceTime: true })
  const calls = answer('get', 'operations/o9/', problem('not_found', 'Not found', 'There is no such thing.'), 404)
  renderAt('/o/tern/operations/o9')
  const heading = await screen.findByRole('heading', { level: 1, name: sharedTexts.notFound })
  expect(heading).toHaveFocus()
  expect(document.title).toBe('Not found · Anywhere')
  expect(await violations()).toEqual([])
  await vi.advanceTimersByTimeAsync(20_000)
  expect(calls).toHaveLength(1)
})

const ofStack: Operation = {
  ...operation,
  kind: 'install_stack',
  subject: { type: 'stack', id: 'k1', name: 'data' },
  steps: [
    {
      name: 'preflight',
      title: 'Run preflight checks for all members',
      state: 'done',
      started_at: '2026-11-21T14:00:01Z',
      finished_at: '2026-11-21T14:00:03Z',
      detail: '',
      operation: null,
    },
    {
      name: 'kafka',
      title: 'Kafka',
      state: 'running',
      started_at: '2026-11-21T14:00:03Z',
      finished_at: null,
      detail: '',
      operation: 'o2',
    },
    {
      name: 'spark',
      title: 'Spark',
      state: 'pending',
      started_at: null,
      finished_at: null,
      detail: '',
      operation: null,
    },
  ],
}
const stack = {
  id: 'k1',
  name: 'data',
  plan: 'small',
  package: { name: 'data-stack', title: 'Data stack', icon_url: '' },
  state: 'present',
  operation: null,
  health: { verdict: 'progressing', reason: 'data-kafka: Starting.' },
  members: [
    { member: 'kafka', id: 's-kafka', state: 'present', verdict: 'progressing' },
    { member: 'spark', state: 'planned', verdict: 'unknown' },
  ],
}

test('the members of a stack are steps with their own progress and a link to their page', async () => {
  answer('get', 'operations/o1/', ofStack)
  answer('get', 'operations/o2/', {
    ...operation,
    id: 'o2',
    parent: 'o1',
    workloads: [{ kind: 'StatefulSet', name: 'data-kafka', ready: 1, desired: 3, state: 'progressing', detail: '' }],
  })
  answer('get', 'stacks/k1/', stack)
  stream([])
  renderAt('/o/tern/operations/o1')
  expect(await screen.findByRole('heading', { level: 1, name: 'Installing data' })).toBeInTheDocument()
  expect(screen.getByRole('link', { name: 'data' })).toHaveAttribute('href', '/o/tern/stacks/k1')
  expect(await screen.findByText(sharedTexts.step(2, 2, 'wait until it is healthy'))).toBeInTheDocument()
  expect(screen.getByRole('img', { name: 'data-kafka: 1 of 3 ready' })).toBeInTheDocument()
  expect(screen.getByRole('link', { name: 'View steps and log' })).toHaveAttribute('href', '/o/tern/operations/o2')
  expect(await screen.findByText(sharedTexts.someHealthy(0, 1, 'data-kafka: Starting.'))).toBeInTheDocument()
  expect(await violations()).toEqual([])
})

test('a failed member is retried with its stack', async () => {
  const failure = failed.error && {
    ...failed.error,
    title: 'data-kafka: The image was not found',
    next: [
      { action: 'change', title: 'Change values of data-kafka', detail: '' },
      { action: 'retry', title: 'Retry', detail: 'Goes on where it stopped.' },
      { action: 'uninstall', title: 'Uninstall', detail: '' },
    ],
  }
  const steps = ofStack.steps.map((step) => (step.name === 'kafka' ? { ...step, state: 'failed' } : step))
  answer('get', 'operations/o1/', { ...ofStack, steps, state: 'failed', error: failure, generation: 6 })
  answer('get', 'operations/o1/events/', listOf([]))
  answer('get', 'operations/o2/', { ...operation, id: 'o2' })
  answer('get', 'operations/o3/', { ...ofStack, id: 'o3' })
  answer('get', 'stacks/k1/', stack)
  const retried = answer('post', 'stacks/k1/retry/', { ...ofStack, id: 'o3', state: 'queued' }, 202)
  const { user, path } = renderAt('/o/tern/operations/o1')
  expect(await screen.findByRole('heading', { name: 'data-kafka: The image was not found' })).toBeInTheDocument()
  expect(screen.getByRole('link', { name: 'Uninstall' })).toHaveAttribute('href', '/o/tern/stacks/k1?do=uninstall')
  expect(await screen.findByRole('link', { name: 'Change values' })).toHaveAttribute(
    'href',
    '/o/tern/services/s-kafka/settings/configuration?do=change',
  )
  await user.click(screen.getByRole('button', { name: 'Retry' }))
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o3'))
  expect(retried.map((call) => call.headers.get('If-Match'))).toEqual(['"6"'])
})

test.each([
  [session.user?.email, ['"6"', '"7"']],
  ['somebody@else.example', ['"6"']],
])('the retry of a stack that %s has changed since is sent with %j', async (by, expected) => {
  const error = failed.error && { ...failed.error, next: [{ action: 'retry', title: 'Retry', detail: '' }] }
  answer('get', 'operations/o1/', { ...ofStack, state: 'failed', error, generation: 6 })
  answer('get', 'operations/o1/events/', listOf([]))
  answer('get', 'stacks/k1/', stack)
  answer('get', 'operations/o2/', { ...operation, id: 'o2' })
  const edit = { at: '2026-11-21T14:00:00Z', by, kind: 'change', summary: 'Change', operation: 'o2', changes: [] }
  const refusal = { ...problem('service.changed_meanwhile', 'Changed meanwhile', ''), generation: 7, edits: [edit] }
  const calls = answer('post', 'stacks/k1/retry/', refusal, 412)
  const { user } = renderAt('/o/tern/operations/o1')
  await user.click(await screen.findByRole('button', { name: 'Retry' }))
  await screen.findByText('Changed meanwhile')
  expect(calls.map((call) => call.headers.get('If-Match'))).toEqual(expected)
})

describe('the end of connecting a cluster', () => {
  const subject = { type: 'cluster', id: 'c1', name: 'prod-eu' }
  const none = { state: 'not_installed', detail: '', service: null, endpoint: null, found: [], operation: null }
  const open = (isPractice: boolean) => {
    answer('get', 'operations/o1/', { ...operation, kind: 'register', state: 'succeeded', subject })
    answer('get', 'operations/o1/events/', listOf([]))
    answer('get', 'clusters/c1/', {
      id: 'c1',
      name: 'prod-eu',
      state: 'registered',
      is_practice: isPractice,
      reachability: { reachable: true },
    })
    return renderAt('/o/tern/operations/o1')
  }
  test('offers monitoring, and leads to its install', async () => {
    answer('get', 'catalog/packages/monitoring/', { plans: [] })
    const calls = answer('post', 'clusters/c1/monitoring/', { ...operation, id: 'o2' }, 202)
    const { user } = open(false)
    const offer = within(await screen.findByRole('region', { name: 'Next: monitoring' }))
    await user.click(offer.getByRole('button', { name: 'Install monitoring' }))
    answer('get', 'clusters/c1/monitoring/', { ...none, state: 'installing', operation: 'o2' })
    await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Install' }))
    expect(await offer.findByRole('link', { name: 'View operation' })).toHaveAttribute('href', '/o/tern/operations/o2')
    expect(calls).toHaveLength(1)
  })
  test.each([
    ['a practice cluster', true, 'not_installed'],
    ['one that has monitoring', false, 'ready'],
  ])('offers none to %s', async (_, isPractice, state) => {
    answer('get', 'clusters/c1/monitoring/', { ...none, state })
    const { queryClient } = open(isPractice)
    await screen.findByText('Reachable')
    await waitFor(() => expect(queryClient.isFetching()).toBe(0))
    expect(screen.queryByRole('region', { name: 'Next: monitoring' })).not.toBeInTheDocument()
  })
})
