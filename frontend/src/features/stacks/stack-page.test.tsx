import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import type { Operation, Stack, StackMember } from '../../api/types'
import { operationVerbs, sharedTexts } from '../../lib/texts'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, problem } from '../../test/server'
import { stackChange } from './rules/change'
import { stackTexts } from './rules/texts'

const member = (name: string, title: string, over: Partial<StackMember> = {}): StackMember => ({
  member: name,
  title,
  id: `s-${name}`,
  name: `data-${name}`,
  package: { name, provider: 'anywhere', title, icon_url: '' },
  plan: 'small',
  state: 'present',
  verdict: 'healthy',
  reason: '',
  is_application: false,
  bound_to: [],
  scaling: [],
  operation: null,
  ...over,
})
const stack: Stack = {
  id: 'k1',
  name: 'data',
  organization: 'tern',
  cluster: { id: 'c1', name: 'prod-eu', is_practice: false, reachable: true },
  namespace: 'data',
  package: { name: 'data-stack', provider: 'anywhere', title: 'Data stack', icon_url: '' },
  version: '1.0.0',
  plan: 'small',
  generation: 3,
  state: 'present',
  operation: null,
  health: { verdict: 'failed', reason: 'data-spark: The image was not found.' },
  members: [
    member('kafka', 'Kafka'),
    member('object-store', 'Object store'),
    member('spark', 'Spark', {
      verdict: 'failed',
      reason: 'The image was not found.',
      bound_to: ['kafka', 'object-store'],
    }),
  ],
  created_at: '2026-11-01T00:00:00Z',
  restorable_until: null,
  created_by: 'mira@tern.example',
}
const operation = (over: Partial<Operation>): Operation => ({
  id: 'o1',
  kind: 'install_stack',
  state: 'running',
  subject: { type: 'stack', id: 'k1', name: 'data' },
  organization: 'tern',
  requested_by: null,
  created_at: '2026-11-01T00:00:00Z',
  started_at: null,
  finished_at: null,
  deadline_at: null,
  summary: '',
  attempt: 1,
  generation: 0,
  changes: null,
  parent: null,
  superseded_by: null,
  applied: false,
  steps: [],
  workloads: [],
  error: null,
  result: null,
  usual_seconds: null,
  queue_position: null,
  can_cancel: true,
  ...over,
})

test('a stack shows its services with their health and bindings', async () => {
  answer('get', 'stacks/k1/', stack)
  renderAt('/o/tern/stacks/k1')
  expect(await screen.findByRole('heading', { level: 1, name: 'data' })).toBeInTheDocument()
  expect(screen.getByText('Small, 3 services')).toBeInTheDocument()
  expect(screen.getByText(sharedTexts.someHealthy(2, 3, 'data-spark: The image was not found.'))).toBeInTheDocument()
  const rows = within(screen.getByRole('table')).getAllByRole('row').slice(1)
  expect(rows.map((row) => within(row).getByRole('link').getAttribute('href'))).toEqual([
    '/o/tern/services/s-kafka',
    '/o/tern/services/s-object-store',
    '/o/tern/services/s-spark',
  ])
  expect(within(rows[2] as HTMLElement).getByText('Kafka')).toBeInTheDocument()
  expect(within(rows[2] as HTMLElement).getByText('Object store')).toBeInTheDocument()
  expect(await violations()).toEqual([])
})

test('times in the reasons are shown in the local time zone', async () => {
  const reason = 'The cluster cannot be reached, since 13:39 UTC on 21 November.'
  const spark = member('spark', 'Spark', { verdict: 'unknown', reason })
  answer('get', 'stacks/k1/', { ...stack, members: [spark], health: { verdict: 'unknown', reason } })
  renderAt('/o/tern/stacks/k1')
  const told = await screen.findAllByText(/cannot be reached, since/)
  expect(told).toHaveLength(2)
  for (const each of told) expect(each).not.toHaveTextContent('UTC')
})

test('during its install a stack links to the operation, but not to planned services', async () => {
  answer('get', 'stacks/k1/', {
    ...stack,
    operation: operation({}),
    members: [
      member('kafka', 'Kafka', { state: 'planned', verdict: 'unknown' }),
      member('spark', 'Spark', { state: 'planned' }),
    ],
  })
  renderAt('/o/tern/stacks/k1')
  expect(await screen.findByText(`${operationVerbs.install_stack.doing} data`)).toBeInTheDocument()
  expect(screen.getByRole('link', { name: 'View operation' })).toHaveAttribute('href', '/o/tern/operations/o1')
  expect(screen.getAllByText(stackTexts.planned)).toHaveLength(2)
  expect(screen.queryByRole('link', { name: 'data-kafka' })).not.toBeInTheDocument()
})

test('a failed install shows the reason and links to the details', async () => {
  const error = {
    code: 'x',
    title: 'data-spark: The image was not found',
    detail: '',
    whose: 'yours' as const,
    cause: null,
    kept: '',
    next: [],
  }
  answer('get', 'stacks/k1/', { ...stack, operation: operation({ state: 'failed', error }) })
  renderAt('/o/tern/stacks/k1')
  expect(await screen.findByText(`data ${operationVerbs.install_stack.undone}`)).toBeInTheDocument()
  expect(screen.getByText('data-spark: The image was not found')).toBeInTheDocument()
  expect(screen.getByRole('link', { name: 'View details' })).toBeInTheDocument()
})

test('uninstalling keeps the data, or requires typing the name', async () => {
  answer('get', 'stacks/k1/', stack)
  answer('get', 'operations/o2/', problem('x', 'On the way', ''), 404)
  answer('get', 'stacks/k1/uninstall/', { deleted: [], data: [], kept: [], notes: [], is_current: true })
  const calls = answer(
    'post',
    'stacks/k1/uninstall/',
    operation({ id: 'o2', kind: 'uninstall_stack', state: 'queued' }),
    202,
  )
  const { user, path } = renderAt('/o/tern/stacks/k1')
  await user.click(await screen.findByRole('button', { name: 'Uninstall the stack' }))
  const dialog = await screen.findByRole('dialog')
  expect(
    within(dialog).getByText(stackTexts.stopInOrder(['data-spark', 'data-object-store', 'data-kafka'])),
  ).toBeInTheDocument()
  await user.click(within(dialog).getByRole('radio', { name: /Delete the data now/ }))
  expect(within(dialog).getByRole('button', { name: 'Uninstall and delete the data' })).toBeDisabled()
  await user.type(within(dialog).getByRole('textbox'), 'data')
  await user.click(within(dialog).getByRole('button', { name: 'Uninstall and delete the data' }))
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o2'))
  expect(calls[0]?.body).toEqual({ delete_data: true, confirm: 'data' })
  expect(calls[0]?.headers.get('If-Match')).toBe('"3"')
})

const scaling = [
  {
    component: 'server',
    title: 'Nodes',
    replicas: 3,
    minimum: 1,
    maximum: 9,
    allowed: null,
    in: 'refused',
    out: 'free',
    reason: '',
  },
]

test('a stack moves to another plan, and Enter confirms it', async () => {
  answer('get', 'stacks/k1/', { ...stack, members: [member('kafka', 'Kafka', { scaling })] })
  answer('get', 'catalog/packages/data-stack/', {
    name: 'data-stack',
    plans: [
      { name: 'small', title: 'Small', summary: 'To try.' },
      { name: 'large', title: 'Large', summary: 'For much.' },
    ],
  })
  answer('get', 'operations/o2/', problem('x', 'On the way', ''), 404)
  const calls = answer('patch', 'stacks/k1/', operation({ id: 'o2', kind: 'change_stack', state: 'queued' }), 202)
  const { user, path } = renderAt('/o/tern/stacks/k1')
  await user.click(await screen.findByRole('button', { name: 'Change or scale' }))
  const dialog = within(await screen.findByRole('dialog', { name: 'Change data' }))
  expect(await dialog.findByRole('radio', { name: /Small \(now\)/ })).toBeChecked()
  expect(dialog.getByRole('button', { name: 'Change' })).toBeDisabled()
  await user.click(dialog.getByRole('radio', { name: /Large/ }))
  await user.click(dialog.getByRole('radio', { name: /As in the plan/ }))
  expect(await violations()).toEqual([])
  await user.keyboard('{Enter}')
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o2'))
  expect(calls[0]?.body).toEqual({ plan: 'large', sizes: 'plan' })
})

test('a stack change contains only the differences', () => {
  const given = { ...stack, members: [member('kafka', 'Kafka', { scaling }), member('spark', 'Spark')] }
  expect(stackChange(given, 'small', 'keep', { kafka: 3 })).toBeNull()
  expect(stackChange(given, 'small', 'keep', { kafka: 5 })).toEqual({ replicas: { kafka: 5 } })
})

test('an uninstalled stack can be installed again under the same name', async () => {
  answer('get', 'stacks/k1/', {
    ...stack,
    state: 'uninstalled',
    members: [member('kafka', 'Kafka', { state: 'uninstalled' })],
  })
  renderAt('/o/tern/stacks/k1')
  expect(await screen.findByText(stackTexts.uninstalled)).toBeInTheDocument()
  expect(screen.getByRole('link', { name: 'Install again' })).toHaveAttribute(
    'href',
    '/o/tern/catalogue/data-stack/install?plan=small&cluster=c1&name=data&namespace=data&from=k1',
  )
  expect(screen.queryByRole('button', { name: 'Uninstall the stack' })).not.toBeInTheDocument()
})

test('an unknown stack is reported as not found', async () => {
  answer(
    'get',
    'stacks/k1/',
    problem('not_found', 'Not found', 'There is nothing at this address, or it is not yours.'),
    404,
  )
  renderAt('/o/tern/stacks/k1')
  expect(await screen.findByRole('heading', { name: sharedTexts.notFound })).toBeInTheDocument()
})
