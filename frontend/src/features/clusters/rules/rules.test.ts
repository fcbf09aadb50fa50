import type { Cluster, ClusterInventory, KubeconfigInspection } from '../../../api/types'
import { sharedTexts } from '../../../lib/texts'
import { capabilities } from './capabilities'
import { capacityCell, capacityMeters, factsLine, largestPod, nodePercentages, percentOf } from './capacity'
import { kubeconfigError, permissionsByReason, previewKubeconfig, suggestName } from './kubeconfig'
import { credentialLine, reachabilitySummary, reachabilityView } from './reachability'
import { clusterTexts } from './texts'

const GiB = 1024 ** 3
const now = Date.parse('2026-11-21T14:20:00')
const inventory: ClusterInventory = {
  observed_at: '2026-11-21T14:19:00',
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
      requested: { cpu: 6.72, memory: 16 * GiB, pods: 20, gpu: 0 },
    },
    {
      name: 'n2',
      zone: 'b',
      ready: true,
      roles: [],
      unschedulable: false,
      allocatable: { cpu: 8, memory: 32 * GiB, pods: 58, gpu: 0 },
      requested: { cpu: 0, memory: 0, pods: 0, gpu: 0 },
    },
  ],
  totals: {
    allocatable: { cpu: 48, memory: 192 * GiB, pods: 348, gpu: 0 },
    requested: { cpu: 31, memory: 118 * GiB, pods: 122, gpu: 0 },
  },
  largest_pod: { cpu: 5.5, memory: 22 * GiB, node: 'n1' },
  storage_classes: [
    { name: 'gp3', is_default: true, expandable: true, provisioner: '', binding: '' },
    { name: 'io2', is_default: false, expandable: false, provisioner: '', binding: '' },
  ],
  ingress_classes: [],
  load_balancer: { supported: null, evidence: '' },
  metrics_api: true,
  snapshots: false,
  unseen: [],
  namespaces: [],
}
const cluster = (over: Partial<Cluster['reachability']>, state: Cluster['state'] = 'registered') => ({
  state,
  reachability: { reachable: true, since: '2026-11-20T10:00:00', code: '', checked_at: null, reason: '', ...over },
})

describe('capacity', () => {
  test('is the requested share of the total', () => {
    expect(
      capacityMeters(inventory.totals).map((meter) => [
        meter.title,
        meter.used,
        meter.free,
        meter.percent,
        meter.tight,
      ]),
    ).toEqual([
      [clusterTexts.cpu, '31 of 48 cores', clusterTexts.free(17), 64, false],
      [clusterTexts.memory, '118 of 192 GiB', clusterTexts.free('74 GiB'), 61, false],
      [clusterTexts.pods, '122 of 348', clusterTexts.free(226), 35, false],
    ])
  })
  test.each([
    [0, 10, 0],
    [0.01, 10, 1],
    [9.99, 10, 99],
    [10, 10, 100],
    [12, 10, 100],
    [1, 0, 0],
  ])('%d of %d: %d percent, full only when full', (used, all, expected) => {
    expect(percentOf(used, all)).toBe(expected)
  })
  test('a table cell is compact, and absent for a resource that the cluster lacks', () => {
    expect(capacityCell('memory', inventory.totals)).toEqual({ text: '118 of 192', percent: 61 })
    expect(capacityCell('gpu', inventory.totals)).toBeNull()
  })
  test('the largest pod is described in words', () => {
    expect(largestPod(inventory.largest_pod)).toBe(clusterTexts.largestPod('5.5 cores', '22 GiB'))
    expect(largestPod({ cpu: 0, memory: GiB, node: 'n1' })).toBe(clusterTexts.noPodFits)
  })
  test('a node has its own percentages', () => {
    const node = inventory.nodes[0]
    expect(node && nodePercentages(node)).toEqual({ cpu: 84, memory: 50 })
  })
  test('the facts line lists only known values', () => {
    expect(factsLine({ inventory, server_host: 'k8s.example', is_practice: false })).toBe(
      `EKS · 1.35.2 · ${clusterTexts.nodes(2)}`,
    )
    expect(factsLine({ inventory: null, server_host: 'k8s.example', is_practice: false })).toBe('k8s.example')
    expect(factsLine({ inventory, server_host: '', is_practice: true })).toBe(
      `${clusterTexts.simulated} · 1.35.2 · ${clusterTexts.nodes(2)}`,
    )
  })
})

describe('reachability', () => {
  test.each([
    ['answers', cluster({}), { verdict: 'healthy', word: clusterTexts.reachable, since: sharedTexts.since('20 Nov') }],
    [
      'is silent',
      cluster({ reachable: false, since: '2026-11-21T14:02:00' }),
      { verdict: 'unknown', word: clusterTexts.notReachable, since: `${sharedTexts.since('14:02')}, 18 min` },
    ],
    [
      'is new',
      cluster({ reachable: null, since: null }),
      { verdict: 'unknown', word: clusterTexts.notChecked, since: '' },
    ],
    ['connects', cluster({}, 'registering'), { verdict: 'progressing', word: clusterTexts.connecting, since: '' }],
    ['failed', cluster({}, 'failed'), { verdict: 'failed', word: clusterTexts.notConnected, since: '' }],
  ])('a cluster that %s', (_, given, expected) => {
    expect(reachabilityView(given, now)).toEqual(expected)
  })
  test.each([
    [[cluster({})], clusterTexts.allReachable(1)],
    [[cluster({}), cluster({})], clusterTexts.allReachable(2)],
    [
      [cluster({}), cluster({ reachable: false })],
      `${clusterTexts.someReachable(1, 2)} ${clusterTexts.whileUnreachable}`,
    ],
    [[cluster({ reachable: null })], clusterTexts.noneReachable(1)],
  ])('the summary of %#', (given, expected) => {
    expect(reachabilitySummary(given)).toBe(expected)
  })
  test('the credential line shows how long it is valid', () => {
    expect(
      credentialLine({ kind: 'token', renewed_at: '2026-11-21T02:10:00', expires_at: '2026-11-22T02:20:00' }, now),
    ).toBe(`${clusterTexts.renewed('02:10')}, ${clusterTexts.validFor('12 h')}`)
    expect(
      credentialLine(
        { kind: 'service-account', renewed_at: '2026-11-21T02:10:00', expires_at: '2026-11-22T02:20:00' },
        now,
      ),
    ).toBe(`${clusterTexts.renewed('02:10')}, ${clusterTexts.autoRenewed('12 h')}`)
    expect(credentialLine({ kind: 'token', renewed_at: null, expires_at: '2026-11-21T02:10:00' }, now)).toBe('expired')
    expect(credentialLine({ kind: 'token', renewed_at: null, expires_at: null }, now)).toBe(clusterTexts.neverExpires)
  })
})

test('capabilities explain the consequence of each missing one', () => {
  expect(capabilities(inventory).map((ability) => [ability.able, ability.text, ability.detail])).toEqual([
    [true, clusterTexts.volumeExpansion, clusterTexts.defaultClass('gp3')],
    [false, clusterTexts.balancersUnknown, clusterTexts.noBalancerRequested],
    [false, clusterTexts.noIngress, clusterTexts.withoutIngress],
    [true, clusterTexts.zones(2), ''],
    [false, clusterTexts.noSnapshots, ''],
    [true, clusterTexts.measured, ''],
    [false, clusterTexts.noGpu, clusterTexts.withoutGpu],
  ])
})

describe('kubeconfig', () => {
  const read: KubeconfigInspection = {
    contexts: [
      { name: 'admin@prod-eu', cluster: 'prod-eu', user: 'admin', namespace: '', server: '' },
      { name: 'ci', cluster: 'Staging.EU', user: 'bot', namespace: 'ci', server: '' },
    ],
    current_context: 'admin@prod-eu',
    chosen: {
      context: 'admin@prod-eu',
      namespace: null,
      expires_at: null,
      server: 'https://k8s.eu.example:6443',
      host: 'k8s.eu.example',
      ca_fingerprint: null,
      credential: 'client-certificate',
    },
    dropped: ['preferences'],
    will_create: { mode: 'cluster', namespace: '', service_account: '', rules: [], manifest: '' },
    findings: [],
  }
  test('the current context is chosen until another is', () => {
    expect(previewKubeconfig(read, null).contexts.map((context) => [context.name, context.chosen])).toEqual([
      ['admin@prod-eu', true],
      ['ci', false],
    ])
    expect(previewKubeconfig(read, 'ci').contexts.map((context) => [context.detail, context.chosen])).toEqual([
      [clusterTexts.context('prod-eu', 'admin'), false],
      [clusterTexts.context('Staging.EU', 'bot', 'ci'), true],
    ])
  })
  test('the parsed kubeconfig is summarized in one sentence', () => {
    expect(previewKubeconfig(read, null).sentence).toBe(
      [
        clusterTexts.kubeconfigRead('k8s.eu.example', 'admin', 'certificate'),
        clusterTexts.ignored(['preferences']),
      ].join(' '),
    )
  })
  test('a refusal disables the button; a note does not', () => {
    const finding = { code: 'kubeconfig.exec_not_allowed', title: 'Commands are refused', detail: '', fix: '' }
    expect(previewKubeconfig({ ...read, findings: [{ ...finding, level: 'error' }] }, null)).toMatchObject({
      canConnect: false,
      refused: [{ code: 'kubeconfig.exec_not_allowed' }],
    })
    expect(previewKubeconfig({ ...read, findings: [{ ...finding, level: 'warning' }] }, null).canConnect).toBe(true)
    expect(previewKubeconfig({ ...read, chosen: null }, null).canConnect).toBe(false)
  })
  test.each([
    [null, 'prod-eu'],
    ['ci', 'staging-eu'],
  ])('a name is suggested for context %s', (context, expected) => {
    expect(suggestName(read, context)).toBe(expected)
  })
  test('a file over 1 MiB is not sent', () => {
    expect(kubeconfigError('a'.repeat(1024 * 1024))).toBeNull()
    expect(kubeconfigError('a'.repeat(1024 * 1024 + 1))).toBe(clusterTexts.kubeconfigTooLarge)
  })
  test('permissions are grouped by purpose', () => {
    expect(
      permissionsByReason([
        { why: 'See room', resources: ['nodes'], verbs: ['get', 'list'] },
        { why: 'Run services', resources: ['pods'], verbs: ['*'] },
        { why: 'See room', resources: ['pods'], verbs: ['list'] },
      ]),
    ).toEqual([
      { why: 'See room', what: ['nodes: get, list', 'pods: list'] },
      { why: 'Run services', what: ['pods: *'] },
    ])
  })
})
