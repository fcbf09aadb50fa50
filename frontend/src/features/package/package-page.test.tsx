import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { sharedTexts } from '../../lib/texts'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, problem } from '../../test/server'
import { conformanceTexts, managementTexts, packageTexts } from './rules/texts'

const item = {
  kind: 'package',
  members: [],
  name: 'kafka',
  title: 'Kafka',
  summary: 'Streams of events.',
  category: 'streaming',
  icon_url: '',
  version: '1.0.0',
  app_version: '4.3.1',
  management: {
    backups: 'none',
    failover: 'automatic',
    failover_plans: ['small'],
    has_alert_rules: true,
    refused_plan_changes: {},
  },
  capabilities: [],
  license: 'Apache-2.0',
  installs: 0,
  provider: { slug: 'anywhere', name: 'Anywhere' },
  badges: ['curated'],
  state: 'listed',
  successor: '',
  reason: '',
  plans: [
    {
      name: 'small',
      title: 'Small',
      summary: 'For trying.',
      recommended: true,
      requests: { cpu: 0.25, memory: 1073741824, storage: 10737418240 },
      values: {},
    },
  ],
  versions: [
    { version: '1.0.0', app_version: '4.3.1', published_at: '2026-11-01T00:00:00Z', digest: 'sha256:0123456789abcdef' },
  ],
  readme_html: '<h2>Topics</h2>',
  creates: ['1 StatefulSet with a volume'],
  requires: { kubernetes: '>=1.29.0-0', storage: true },
  links: [{ title: 'Website', url: 'https://kafka.apache.org' }],
  maintainer: 'Anywhere',
  scaling: [],
  endpoints: [],
}
const question = (state: string, result: unknown) => ({
  id: 'p1',
  kind: 'preflight',
  state,
  subject: { type: 'none', id: null, name: '' },
  steps: [],
  workloads: [],
  result,
  error: null,
})

test('it says what it is, its plans, what it creates and needs, and where it fits', async () => {
  answer('get', 'catalog/packages/kafka/', item)
  answer('post', 'organizations/tern/services/names/', {
    suggested: 'kafka-1',
    name: { available: true },
    namespace: { suggested: 'kafka-1', exists: false },
  })
  const asked = answer(
    'post',
    'organizations/tern/preflight/',
    question('succeeded', {
      clusters: [
        {
          cluster: { id: 'c1', name: 'prod-eu', is_practice: false },
          verdict: 'no',
          findings: [{ level: 'error', code: 'capacity', title: 'No node has 1 GiB free', detail: '', fix: '' }],
          requests: null,
        },
      ],
    }),
    202,
  )
  renderAt('/o/tern/catalogue/kafka')
  expect(await screen.findByRole('heading', { level: 1, name: 'Kafka' })).toBeInTheDocument()
  expect(screen.getByText('version 4.3.1, package 1.0.0')).toBeInTheDocument()
  const managed = screen.getByRole('region', { name: managementTexts.title })
  expect(managed).toHaveTextContent(`Backups. ${managementTexts.backups.none}`)
  expect(managed).toHaveTextContent(`Failover. ${managementTexts.failover.automatic('Small')}`)
  expect(screen.getByText('1 StatefulSet with a volume')).not.toBeVisible()
  expect(screen.getByText('0.25 cores')).toBeInTheDocument()
  expect(screen.getByText('For trying.')).toBeInTheDocument()
  expect(screen.getByText(packageTexts.license('Apache-2.0'))).toBeInTheDocument()
  expect(screen.getByText(packageTexts.orNewer('1.29'))).toBeInTheDocument()
  expect(screen.getByRole('heading', { name: 'Topics' })).toBeInTheDocument()
  expect(screen.getByRole('link', { name: 'Install Kafka' })).toHaveAttribute('href', '/o/tern/catalogue/kafka/install')
  expect(await screen.findByText('No node has 1 GiB free')).toBeInTheDocument()
  expect(await violations()).toEqual([])
  expect(asked[0]?.body).toMatchObject({ package: 'kafka', plan: 'small', name: 'kafka-1' })
})

test('an engine says what is not managed, and a plan that cannot grow says so', async () => {
  answer('get', 'catalog/packages/kafka/', {
    ...item,
    plans: [...item.plans, { ...item.plans[0], name: 'huge', title: 'Huge', summary: 'For much.' }],
    management: { ...item.management, refused_plan_changes: { small: ['huge'] } },
    capabilities: [{ name: 'tls', title: 'TLS', state: 'no', detail: 'Use an Ingress.' }],
  })
  answer('post', 'organizations/tern/services/names/', {
    suggested: 'kafka-1',
    name: { available: true },
    namespace: { suggested: 'kafka-1', exists: false },
  })
  answer('post', 'organizations/tern/preflight/', question('succeeded', { clusters: [] }), 202)
  renderAt('/o/tern/catalogue/kafka')
  const managed = await screen.findByRole('region', { name: managementTexts.title })
  expect(managed).toHaveTextContent('TLS. Use an Ingress.')
  expect(managed).not.toHaveTextContent('Backups.')
  expect(screen.getByText('For trying. It cannot change to Huge later.')).toBeInTheDocument()
  expect(screen.queryByText(/You can move to a bigger plan/)).not.toBeInTheDocument()
})

test('a package that needs a value names it instead of reporting an unfit cluster', async () => {
  answer('get', 'catalog/packages/kafka/', item)
  answer('post', 'organizations/tern/services/names/', {
    suggested: 'kafka-1',
    name: { available: true },
    namespace: { suggested: 'kafka-1', exists: false },
  })
  const finding = {
    level: 'error',
    code: 'chart.invalid',
    title: 'The chart cannot be rendered with these values',
    detail: 'models is empty. Name at least one version.',
    fix: '',
  }
  answer(
    'post',
    'organizations/tern/preflight/',
    question('succeeded', {
      clusters: [
        {
          cluster: { id: 'c1', name: 'prod-eu', is_practice: false },
          verdict: 'no',
          findings: [finding],
          requests: {},
        },
      ],
    }),
    202,
  )
  renderAt('/o/tern/catalogue/kafka')
  const reason = await screen.findByText(`${packageTexts.notChecked} models is empty. Name at least one version.`)
  expect(reason.parentElement?.querySelector('.v-unknown')).toHaveTextContent('prod-eu')
  expect(screen.queryByText(/cannot be rendered/)).not.toBeInTheDocument()
})

test('the checks of the conformance suite are listed with their figures, or with why they were not made', async () => {
  const none = { acknowledged: null, lost: null, pause_seconds: null }
  const checks = [
    { name: 'pod', title: 'Kill a pod', outcome: 'passed', detail: '', acknowledged: 212, lost: 0, pause_seconds: 7.5 },
    { name: 'node', title: 'Lose a node', outcome: 'not_checked', detail: 'The cluster has one node.', ...none },
  ]
  const about = { plan: 'small', plan_title: 'Small', tested_at: '2026-11-01T00:00:00Z', kubernetes: 'v1.36.3' }
  const caveats = ['Messages are not backed up.']
  answer('get', 'catalog/packages/kafka/', { ...item, conformance: { ...about, promises: [], caveats, checks } })
  answer('post', 'organizations/tern/services/names/', problem('not_found', 'Not found', ''), 404)
  renderAt('/o/tern/catalogue/kafka')
  const card = within(await screen.findByRole('region', { name: conformanceTexts.title }))
  const cells = (name: RegExp) =>
    within(card.getByRole('row', { name }))
      .getAllByRole('cell')
      .map((cell) => cell.textContent)
  expect(card.getByRole('listitem')).toHaveTextContent('Messages are not backed up.')
  expect(card.getByText(conformanceTexts.how('Small'))).toBeInTheDocument()
  expect(cells(/Kill a pod/).slice(1)).toEqual([conformanceTexts.outcomes.passed, '212', '0', '7.5 s'])
  expect(cells(/The cluster has one node/).slice(1)).toEqual([conformanceTexts.outcomes.not_checked])
})

test('an unknown package is reported as not found', async () => {
  answer('get', 'catalog/packages/nothing/', problem('not_found', 'Not found', ''), 404)
  renderAt('/o/tern/catalogue/nothing')
  expect(await screen.findByRole('heading', { level: 1, name: sharedTexts.notFound })).toBeInTheDocument()
})

test('a stack shows its services, their resource requests per plan, and their bindings', async () => {
  const requests = { cpu: 0.5, memory: 1073741824, storage: 0, pods: 1 }
  const member = (name: string, title: string, bound: string[], optional = false) => ({
    name,
    title,
    package: name,
    package_title: title,
    icon_url: '',
    version: '1.0.0',
    app_version: '4.0',
    optional,
    bound_to: bound,
    plans: [{ plan: 'small', of_package: 'small', requests }],
  })
  answer('get', 'catalog/packages/data-stack/', {
    ...item,
    kind: 'stack',
    name: 'data-stack',
    title: 'Data stack',
    creates: [],
    members: [member('kafka', 'Kafka', []), member('spark', 'Spark', ['kafka'], true)],
  })
  answer('post', 'organizations/tern/services/names/', {
    suggested: 'data-stack',
    name: { available: true },
    namespace: { suggested: 'data-stack', exists: false },
  })
  const asked = answer('post', 'organizations/tern/preflight/', question('succeeded', { clusters: [] }), 202)
  renderAt('/o/tern/catalogue/data-stack')
  const table = within(await screen.findByRole('region', { name: 'What it installs' }))
  const rows = table.getAllByRole('row').slice(1)
  expect(rows[0]).toHaveTextContent('nothing')
  expect(rows[1]).toHaveTextContent(packageTexts.optional)
  expect(within(rows[1] as HTMLElement).getByText('Kafka')).toBeInTheDocument()
  expect(rows[1]).toHaveTextContent('0.5 cores, 1 GiB')
  expect(screen.getByText(packageTexts.stackOf(2))).toBeInTheDocument()
  expect(screen.queryByRole('heading', { name: packageTexts.needs })).not.toBeInTheDocument()
  await waitFor(() => expect(asked[0]?.body).toMatchObject({ package: 'data-stack', name: 'data-stack' }))
  expect(await violations()).toEqual([])
})

test('a deprecated version says what to use in its place', async () => {
  answer('get', 'catalog/packages/kafka/', {
    ...item,
    badges: ['deprecated'],
    state: 'deprecated',
    reason: 'It is no longer maintained.',
    successor: 'acme/kafka',
  })
  answer('post', 'organizations/tern/services/names/', { status: 500 }, 500)
  answer('post', 'organizations/tern/preflight/', question('succeeded', { clusters: [] }), 202)
  renderAt('/o/tern/catalogue/kafka')
  expect(await screen.findByText('It is no longer maintained.')).toBeInTheDocument()
  expect(screen.getByRole('link', { name: 'Use acme/kafka' })).toHaveAttribute('href', '/o/tern/catalogue/acme%2Fkafka')
})
