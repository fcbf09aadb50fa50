import type { Connection, PlanResult, Pod, Scaling, ServiceObjects } from '../../../api/types'
import { isMask, redactMasks, withoutMasks } from '../../../lib/form/masks'
import { choices, limitSentence, sizes } from '../../../lib/scaling'
import { sharedTexts } from '../../../lib/texts'
import { changeRequest, draftOf, rebaseDraft } from './change'
import { credentialOrder, credentialTitle, endpointLines, snippets, webAddress } from './connect'
import { healthView, sizeSummary } from './facts'
import { summarizePlan } from './plan-summary'
import { changeTexts, credentialTexts, serviceTexts } from './texts'
import { groups, spreadText } from './topology'

const now = Date.parse('2026-11-21T14:20:00')
const scaling = (over: Partial<Scaling> = {}): Scaling => ({
  component: 'broker',
  title: 'Brokers',
  replicas: 3,
  minimum: 1,
  maximum: 5,
  allowed: [1, 3, 5],
  in: 'free',
  out: 'free',
  reason: '',
  ...over,
})

describe('desired state', () => {
  test('shows the plan and the size', () => {
    const desired = { version: '2.4.0', plan: 'standard', generation: 1, replicas: { broker: 3 } }
    const one = { ...desired, replicas: { broker: 1 } }
    const copies = [scaling({ title: 'Copies of each version' })]
    expect(sizeSummary({ desired, scaling: [scaling()] })).toBe('Standard, 3 brokers')
    expect(sizeSummary({ desired: { ...one, plan: '' }, scaling: [scaling()] })).toBe(
      `${serviceTexts.customValues}, 1 broker`,
    )
    expect(sizeSummary({ desired, scaling: copies })).toBe('Standard, 3 copies of each version')
    expect(sizeSummary({ desired: one, scaling: copies })).toBe('Standard, 1 copy of each version')
    const replicas = [scaling({ title: 'Replicas per version' })]
    expect(sizeSummary({ desired: one, scaling: replicas })).toBe('Standard, 1 replica per version')
  })
})

describe('observed health', () => {
  const cluster = { id: 'c1', name: 'plant-ham', is_practice: false, reachable: false }
  test('a stale verdict is shown as unknown, with the last one seen', () => {
    expect(
      healthView(
        {
          health: {
            verdict: 'healthy',
            code: '',
            reason: 'All serve.',
            since: null,
            observed_at: '2026-11-21T14:02:00',
            stale: true,
          },
          cluster,
          state: 'present',
        },
        now,
      ),
    ).toEqual({
      verdict: 'unknown',
      since: sharedTexts.since('14:02'),
      text: serviceTexts.lastSeen('plant-ham', 'healthy', '14:02'),
    })
  })
  test('a fresh verdict is shown as reported', () => {
    expect(
      healthView(
        {
          health: {
            verdict: 'degraded',
            code: '',
            reason: 'Disk 91 % full.',
            since: '2026-11-21T13:48:00',
            observed_at: null,
            stale: false,
          },
          cluster,
          state: 'present',
        },
        now,
      ),
    ).toEqual({
      verdict: 'degraded',
      since: sharedTexts.since('13:48'),
      text: 'Disk 91 % full.',
    })
  })
  test('an uninstalled service is stopped on purpose, not unknown', () => {
    expect(
      healthView(
        {
          health: { verdict: 'unknown', code: '', reason: '', since: null, observed_at: null, stale: false },
          cluster,
          state: 'uninstalled',
        },
        now,
      ).verdict,
    ).toBe('suspended')
  })
})

describe('topology', () => {
  const pod = (over: Partial<Pod>): Pod => ({
    name: 'broker-0',
    phase: 'Running',
    ready: true,
    node: 'n1',
    zone: 'a',
    restarts: 0,
    reason: '',
    message: '',
    started_at: null,
    ...over,
  })
  const objects = (pods: Pod[]): Pick<ServiceObjects, 'workloads'> => ({
    workloads: [
      {
        kind: 'StatefulSet',
        name: 'orders',
        component: 'broker',
        title: 'Broker',
        ready: 1,
        desired: 2,
        verdict: 'progressing',
        reason: '1 of 2 ready',
        pods,
      },
    ],
  })
  const place = `${serviceTexts.onNode('n1')} · a`
  test.each([
    ['ready', pod({}), 'healthy', place],
    [
      'starting',
      pod({ ready: false, phase: 'Pending', node: '', zone: '', reason: 'ContainerCreating' }),
      'progressing',
      `ContainerCreating · ${serviceTexts.noNode}`,
    ],
    [
      'without its image',
      pod({ ready: false, phase: 'Pending', reason: 'ImagePullBackOff', message: 'image x not found' }),
      'failed',
      `image x not found · ${place}`,
    ],
    ['finished', pod({ ready: false, phase: 'Succeeded' }), 'healthy', place],
    ['restarted', pod({ restarts: 2 }), 'healthy', `${place} · ${serviceTexts.restarts(2)}`],
    ['on a lost node', pod({ ready: false, phase: 'Unknown' }), 'unknown', place],
  ])('a pod that is %s', (_, given, verdict, detail) => {
    expect(groups(objects([given]))[0]?.pods[0]).toMatchObject({ verdict, detail })
  })
  test('a workload whose pods have all ended is done', () => {
    const ended = pod({ ready: false, phase: 'Succeeded' })
    expect(groups(objects([ended]))[0]?.count).toBe(serviceTexts.podsEnded)
    expect(groups(objects([ended, pod({})]))[0]?.count).toBe(serviceTexts.podsReady(1, 2))
  })
  test('a group bears the title of the package, else its component, else the name of its workload', () => {
    const named = (over: Partial<ServiceObjects['workloads'][number]>) =>
      groups({ workloads: objects([]).workloads.map((each) => ({ ...each, ...over })) })[0]?.title
    expect([named({}), named({ title: '' }), named({ title: '', component: '' })]).toEqual([
      'Broker',
      'Broker',
      'orders',
    ])
  })
  test('pods are ordered by zone, then by number', () => {
    const order = groups(
      objects([pod({ name: 'b-10', zone: 'a' }), pod({ name: 'b-2', zone: 'a' }), pod({ name: 'b-1', zone: 'b' })]),
    )[0]?.pods.map((tile) => tile.name)
    expect(order).toEqual(['b-2', 'b-10', 'b-1'])
  })
  test.each([
    [[], serviceTexts.noPods],
    [[pod({ node: '', zone: '' })], serviceTexts.pods(1)],
    [[pod({}), pod({ node: 'n2' })], serviceTexts.podsOnNodes(2, 2)],
    [[pod({}), pod({ node: 'n2', zone: 'b' })], serviceTexts.podsInZones(2, 2, 2)],
    [[pod({}), pod({ node: 'n2', ready: false, phase: 'Succeeded' })], serviceTexts.podsOnNodes(1, 1)],
  ])('the spread of %#', (pods, expected) => {
    expect(spreadText(objects(pods))).toBe(expected)
  })
})

describe('the plan of a change', () => {
  const change = (over: Partial<PlanResult['changes'][number]>): PlanResult['changes'][number] => ({
    object: { kind: 'ConfigMap', name: 'a', namespace: 'n' },
    action: 'change',
    diff: '-a\n+b',
    effect: 'Settings change',
    severity: 'none',
    ...over,
  })
  test('lists the most disruptive changes first', () => {
    const summary = summarizePlan({
      changes: [
        change({}),
        change({ object: { kind: 'StatefulSet', name: 'db', namespace: 'n' }, severity: 'restart' }),
        change({
          object: { kind: 'PersistentVolumeClaim', name: 'data', namespace: 'n' },
          severity: 'data',
          action: 'delete',
        }),
      ],
      refusals: [],
      summary: '',
    })
    expect(summary).toMatchObject({
      kind: 'changes',
      headline: serviceTexts.objectsChange(3),
      restarts: 1,
      touchesData: true,
    })
    expect(summary.rows.map((row) => `${row.action} ${row.what}`)).toEqual([
      `${changeTexts.delete} PersistentVolumeClaim data`,
      `${changeTexts.change} StatefulSet db`,
      `${changeTexts.change} ConfigMap a`,
    ])
  })
  test('a recreated Job is listed after the requested changes', () => {
    const job = (name: string) => ({ kind: 'Job', name, namespace: 'n' })
    const changes = [
      change({ object: job('setup-1'), action: 'delete', severity: 'restart' }),
      change({ object: job('setup-2'), action: 'create' }),
      change({ object: { kind: 'Service', name: 'db', namespace: 'n' } }),
    ]
    expect(summarizePlan({ changes, refusals: [], summary: '' }).rows.map((row) => row.what)).toEqual([
      'Service db',
      'Job setup-1',
      'Job setup-2',
    ])
  })
  test('a refusal takes precedence over the changes', () => {
    expect(
      summarizePlan({
        changes: [change({})],
        refusals: [{ code: 'guard.same_major', detail: '17 to 18 needs a dump', way: 'Install a new one' }],
        summary: '',
      }),
    ).toMatchObject({ kind: 'refused', headline: serviceTexts.changeRefused })
  })
  test('an empty plan is reported as nothing to do', () => {
    expect(summarizePlan({ changes: [], refusals: [], summary: '' })).toMatchObject({
      kind: 'nothing',
      headline: serviceTexts.nothingChanges,
    })
  })
})

describe('scaling', () => {
  test('lists the sizes that the package allows', () => {
    expect(sizes(scaling())).toEqual([1, 3, 5])
    expect(sizes(scaling({ allowed: null, minimum: 2, maximum: 4 }))).toEqual([2, 3, 4])
  })
  test('leaves out a direction that is refused, with the reason', () => {
    const part = scaling({ in: 'refused', reason: 'Brokers hold data.' })
    expect(choices(part)).toEqual([3, 5])
    expect(limitSentence(part)).toBe('Brokers hold data.')
  })
  test.each([
    [scaling(), ''],
    [scaling({ replicas: 5 }), sharedTexts.largestSize(5)],
    [scaling({ replicas: 1 }), ''],
  ])('the limit of %#', (part, expected) => {
    expect(limitSentence(part)).toBe(expected)
  })
  test('the limit is that of the size that is chosen', () => {
    const only = scaling({ replicas: 1, minimum: 0, maximum: 1, allowed: [0, 1] })
    expect([1, 0].map((n) => limitSentence(only, n))).toEqual([sharedTexts.largestSize(1), ''])
    expect(limitSentence(scaling(), 5)).toBe(sharedTexts.largestSize(5))
  })
})

describe('connect', () => {
  const connection: Pick<Connection, 'endpoints' | 'snippets' | 'port_forward'> = {
    endpoints: [
      { name: 'postgresql', host: 'db.ns.svc', port: 5432, scope: 'inside', protocol: 'tcp', url: '' },
      { name: 'postgresql', host: '2001:db8::1', port: 5432, scope: 'outside', protocol: 'tcp', url: '' },
    ],
    snippets: [
      { id: 'psql', title: 'psql', language: 'shell', text: 'psql' },
      { id: 'empty', title: 'Empty', language: 'shell', text: ' ' },
    ],
    port_forward: 'kubectl port-forward svc/db 5432',
  }
  test('addresses show where they are reachable from', () => {
    expect(endpointLines(connection.endpoints).map((line) => `${line.title}: ${line.address}`)).toEqual([
      'Internal address: db.ns.svc:5432',
      'External address: [2001:db8::1]:5432',
    ])
  })
  test('only web addresses can be opened', () => {
    const given = [
      'https://a.test/lab',
      'http://a.test/',
      'javascript:alert(1)',
      'ftp://a.test/',
      'a.test',
      '',
      undefined,
    ]
    expect(given.map(webAddress)).toEqual(['https://a.test/lab', 'http://a.test/', '', '', '', '', ''])
  })
  test('the port-forward comes last, once', () => {
    expect(snippets(connection).map((snippet) => snippet.id)).toEqual(['psql', 'port-forward'])
    expect(
      snippets({ snippets: [{ id: 'port-forward', title: 'x', language: 'shell', text: 'y' }], port_forward: 'z' }),
    ).toHaveLength(1)
  })
  test('credentials are labelled and listed in the order of entry', () => {
    expect(credentialOrder(['uri', 'type', 'password', 'ca.crt', 'username', 'provider'])).toEqual([
      'uri',
      'username',
      'password',
    ])
    expect(['uri', 'ca.crt', 'replication_password'].map(credentialTitle)).toEqual([
      credentialTexts.uri,
      credentialTexts['ca.crt'],
      'Replication password',
    ])
  })
})

describe('secrets in values', () => {
  const values = {
    auth: { password: { $secret: true }, username: 'app' },
    extra: { token: { $secret: true } },
    replicas: 3,
  }
  test('a secret mask is never sent back', () => {
    expect(withoutMasks(values)).toEqual({ auth: { username: 'app' }, replicas: 3 })
    expect(isMask({ $secret: true })).toBe(true)
    expect(isMask('••••')).toBe(false)
  })
  test('a secret mask is shown as dots', () => {
    expect(redactMasks(values)).toEqual({
      auth: { password: '••••', username: 'app' },
      extra: { token: '••••' },
      replicas: 3,
    })
  })
  test('a change sends only what differs, as a merge patch, and typed secrets', () => {
    const at = { values, plan: 'small', version: '1.0.0' }
    const draft = draftOf(at)
    expect(changeRequest(at, draft)).toBeNull()
    expect(changeRequest(at, { ...draft, plan: 'large' })).toEqual({ plan: 'large', merge: true })
    expect(changeRequest(at, { ...draft, values: { ...draft.values, replicas: 5 } })).toEqual({
      values: { replicas: 5 },
      merge: true,
    })
    expect(changeRequest(at, { ...draft, secrets: { 'auth.password': 'new' } })).toEqual({
      values: { auth: { password: 'new' } },
      merge: true,
    })
    expect(changeRequest(at, { ...draft, values: { replicas: 3 } })).toEqual({
      values: { auth: { username: null } },
      merge: true,
    })
  })
  test('a change that a merge patch cannot express replaces all values', () => {
    const at = { values: { replicas: 3, log: 'info' }, plan: '', version: '1.0.0' }
    expect(changeRequest(at, { ...draftOf(at), values: { replicas: 3, log: null } })).toEqual({
      values: { replicas: 3, log: null },
    })
    expect(changeRequest(at, { ...draftOf(at), secrets: { 'users.0.password': 'new' } })?.merge).toBeUndefined()
  })
  test('an edit is reapplied on top of concurrent changes', () => {
    const was = { values: { a: 1, b: { c: 1, d: 1 }, gone: 1 }, plan: 'small', version: '1.0.0' }
    const mine = { ...draftOf(was), values: { a: 2, b: { d: 1 }, none: null }, version: '1.1.0' }
    const theirs = { values: { a: 1, b: { c: 1, d: 5 }, gone: 1, more: 1 }, plan: 'large', version: '1.0.0' }
    expect(rebaseDraft(was, mine, theirs)).toEqual({
      values: { a: 2, b: { d: 5 }, more: 1, none: null },
      secrets: {},
      plan: 'large',
      version: '1.1.0',
    })
  })
})
