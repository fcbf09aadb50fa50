import { screen, waitFor, within } from '@testing-library/react'
import { violations } from '../../test/axe'
import { answerRole, managedService, restart } from '../../test/management'
import { renderAt } from '../../test/render'
import { announce, answer, keepLoading, problem } from '../../test/server'
import { supportTexts } from './rules/texts'

const route = 'providers/acme/managed/g1/'
const address = '/p/acme/managed/g1'

beforeEach(() => {
  answerRole('owner')
  answer('get', route, managedService)
})

async function fillAction(label: string, fields: Record<string, string> = {}) {
  const { user, path } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Actions' }))
  await user.click(await screen.findByRole('menuitem', { name: label }))
  for (const [name, text] of Object.entries({ ...fields, Reason: 'Load' }))
    await user.type(await screen.findByLabelText(name), text)
  return { path, submit: () => user.click(screen.getByRole('button', { name: label })) }
}

test.each<[string, Record<string, string>, object]>([
  ['Update', {}, { action: 'update', version: '1.2.0' }],
  ['Rebuild a member', {}, { action: 'rebuild' }],
  ['Run a procedure', {}, { action: 'procedure', procedure: 'vacuum' }],
  ['Scale', { Replicas: '4' }, { action: 'scale', component: 'web', replicas: 4 }],
  ['Expand a volume', { 'Size (GiB)': '20' }, { action: 'expand_volume', volume: 'data', gib: 20 }],
  ['Change plan', {}, { action: 'change_plan', plan: 'large' }],
])('%s sends its own fields with the reason', async (label, fields, body) => {
  const sent = answer('post', `${route}actions/`, restart, 201)
  await (await fillAction(label, fields)).submit()
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(sent[0]?.body).toEqual({ ...body, reason: 'Load' })
})

test('a running action is followed to its end without an event', async () => {
  answer('get', route, { ...managedService, actions: [{ ...restart, state: 'running' }] })
  renderAt(address)
  const actions = within(await screen.findByRole('region', { name: 'Recent actions' }))
  expect(actions.getByText('Running')).toBeVisible()
  expect(actions.queryByRole('link')).toBeNull()
  expect(screen.getByText(/99.37 %.*down for 9 min/)).toBeVisible()
  answer('get', route, { ...managedService, actions: [{ ...restart, state: 'failed', cause: 'It timed out' }] })
  expect(await actions.findByText(/It timed out/)).toBeVisible()
  expect(await violations()).toEqual([])
})

test('a request that needs approval is listed, without a link to the customer’s page', async () => {
  answer(
    'post',
    `${route}actions/`,
    { ...problem('approval.required', 'Held', ''), approval: { page: '/o/beta/inbox' } },
    409,
  )
  const { submit } = await fillAction('Restart')
  answer('get', route, { ...managedService, awaiting_approval: ['Restart orders'] })
  await submit()
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(await screen.findByText(supportTexts.awaitingApproval('Beta'))).toBeVisible()
  expect(document.querySelector('a[href^="/o/beta"]')).toBeNull()
})

test('a refusal stays in the dialog with the reason', async () => {
  answer('post', `${route}actions/`, problem('management.outside_window', 'Outside the window', ''), 409)
  await (await fillAction('Restart')).submit()
  expect(await screen.findByText('Outside the window')).toBeVisible()
  expect(screen.getByLabelText('Reason')).toHaveValue('Load')
})

test('an operator is offered only what the role and the service allow', async () => {
  answerRole('operator')
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Actions' }))
  const enabled = (await screen.findAllByRole('menuitem')).filter((item) => !item.hasAttribute('disabled'))
  expect(enabled.map((item) => item.textContent)).toEqual([
    'Restart',
    'Retry',
    'Rebuild a member',
    'Run a procedure',
    'Scale',
  ])
})

test('the logs disappear when the customer ends management', async () => {
  answer('get', `${route}logs/`, { lines: [{ time: '', pod: 'web-0', text: 'out of sockets' }] })
  renderAt(`${address}?tab=logs`)
  expect(await screen.findByText(/out of sockets/)).toBeVisible()
  expect(
    within(screen.getByRole('navigation', { name: 'Managed service' })).getByRole('link', { current: 'page' }),
  ).toHaveTextContent('Logs')
  answer('get', route, problem('not_found', 'Not found', ''), 404)
  announce({ support: ['g1'] })
  expect(await screen.findByRole('heading', { name: supportTexts.notManaged })).toBeVisible()
  expect(screen.queryByText(/out of sockets/)).toBeNull()
})

test('an owner stops managing, with a reason', async () => {
  const sent = answer('post', `${route}end/`, null, 204)
  for (const list of ['packages', 'rollouts']) keepLoading(`providers/acme/${list}/`)
  const { submit, path } = await fillAction('Stop managing')
  await submit()
  await waitFor(() => expect(path()).toBe('/p/acme'))
  expect(sent[0]?.body).toEqual({ reason: 'Load' })
})
