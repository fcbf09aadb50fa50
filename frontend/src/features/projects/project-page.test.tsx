import { screen, waitFor, within } from '@testing-library/react'
import { beforeEach, expect, test } from 'vitest'
import { violations } from '../../test/axe'
import { environment, placed, shop } from '../../test/project'
import { renderAt } from '../../test/render'
import { announce, answer, type Call, listOf, problem, session } from '../../test/server'
import { defaultOptions } from './rules/copy'
import { projectTexts } from './rules/texts'

const services = [placed('web', { is_app: true, bound_to: ['db'] }), placed('db')]
const previews = {
  enabled: true,
  limit: 5,
  hours: 72,
  options: defaultOptions,
  variables: [
    { name: 'PAY', value: null },
    { name: 'MODE', value: 'test' },
  ],
  fork_variables: [],
  has_token: true,
  namespace_manifest: 'kind: ClusterRole',
  webhook_url: 'u',
  results: [],
}
const fork = { id: 'f1', number: 7, title: 'Basket', commit: 'a'.repeat(40), is_fork: true, state: 'needs_permission' }
const shows = (shown: object[]) =>
  answer('get', 'environments/production/', { ...environment('production'), services: shown })
const button = (name: string | RegExp) => screen.findByRole('button', { name })
const inDialog = (name: string) => within(screen.getByRole('dialog')).getByRole('button', { name })

beforeEach(() => {
  answer('get', 'organizations/tern/projects/', listOf([shop]))
  answer('get', 'organizations/tern/clusters/', listOf([{ id: 'c1', name: 'prod-eu', state: 'registered' }]))
  answer('get', 'environments/production/previews/', previews)
  shows(services)
})

test('Add passes the environment, and its app only if it has one', async () => {
  const { user } = renderAt('/o/tern/projects/shop')
  await screen.findByText('Uses db')
  await user.click(await button('Add'))
  const item = await screen.findByRole('menuitem', { name: 'From the catalogue' })
  expect(item).toHaveAttribute('href', '/o/tern/catalogue?environment=production&bind=web')
  shows([...services, placed('worker', { is_app: true })])
  announce({ services: ['worker'] })
  await waitFor(() => expect(item).toHaveAttribute('href', '/o/tern/catalogue?environment=production'))
})

test('among many services a filter finds the unhealthy ones with what they use', async () => {
  const many = Array.from({ length: 30 }, (_, i) => placed(`app-${i}`, { bound_to: ['db'] }))
  shows([placed('db'), placed('broken', { verdict: 'failed', bound_to: ['db'] }), ...many])
  const { user } = renderAt('/o/tern/projects/shop')
  await user.click(await button(/^Not healthy/))
  const graph = within(screen.getByRole('region', { name: 'Services and their bindings' }))
  expect(graph.getAllByRole('link').map((one) => one.textContent)).toEqual(['broken', 'db'])
})

test('a stack is one group, whose Open lists the web pages of its members', async () => {
  const stack = { id: 'k1', name: 'lake' }
  shows([placed('lab', { stack }), placed('files', { stack })])
  answer('get', 'services/lab/pages/', { results: [{ title: 'JupyterLab', open_path: '/open' }], refusal: '' })
  answer('get', 'services/files/pages/', { results: [], refusal: '' })
  const { user } = renderAt('/o/tern/projects/shop')
  expect(within(await screen.findByRole('list', { name: 'Members of lake' })).getAllByRole('listitem')).toHaveLength(2)
  expect(await violations()).toEqual([])
  await user.click(await button('Open lake'))
  expect(await screen.findByRole('menuitem', { name: 'JupyterLab' })).toBeInTheDocument()
})

test('a copy with data offers a scrub for each fork, and shows that it waits for approval', async () => {
  const planned = ({ body }: Call) => {
    const has_data = (body as { data: boolean }).data
    return {
      namespace: 'n',
      services: [{ name: 'db', plan: 'small', has_data, credentials: [], notes: ['It keeps apiKey.'] }],
    }
  }
  const rehearsals = answer('post', 'environments/production/copy/', planned)
  const { user } = renderAt('/o/tern/projects/shop?do=copy')
  expect(await screen.findByText('It keeps apiKey.')).toBeInTheDocument()
  await user.click(screen.getByLabelText('Copy the data'))
  expect(inDialog('Copy')).toBeDisabled()
  await user.type(await screen.findByLabelText(/^Scrub command for db/), 'wipe')
  await waitFor(() => expect(inDialog('Copy')).toBeEnabled())
  const request = { ...defaultOptions, name: 'testing', namespace: '', data: true, scrub: { db: 'wipe' } }
  expect(rehearsals.at(-1)?.body).toEqual({ ...request, variables: {}, dry_run: true })
  const held = { ...problem('approval.required', 'It waits for approval', ''), approval: { page: '/held' } }
  const copies = answer('post', 'environments/production/copy/', held, 403)
  await user.click(inDialog('Copy'))
  expect(await screen.findByRole('link', { name: 'Open the request' })).toHaveAttribute('href', '/held')
  expect(copies.map(({ body }) => body)).toEqual([{ ...request, variables: {}, secret_variables: {} }])
})

test('a copy gets its own variables and the chosen data, and its plan gets no secret', async () => {
  const planned = [
    { name: 'db', has_backup: true, is_queue: false, credentials: [], notes: [] },
    { name: 'jobs', has_backup: true, is_queue: true, credentials: [], notes: [] },
    { name: 'web', credentials: ['PAY'], notes: [] },
  ]
  const calls = answer('post', 'environments/production/copy/', { namespace: 'n', services: planned })
  const { user } = renderAt('/o/tern/projects/shop?do=copy')
  await user.click(await button('Replace PAY'))
  await user.type(screen.getByLabelText('PAY'), 'sandbox')
  await user.type(screen.getByLabelText('New variable'), 'web/MODE=test{Enter}')
  await user.click(screen.getByLabelText('web/MODE is secret'))
  await user.click(screen.getByLabelText('Copy the data'))
  await user.click(screen.getByLabelText('Data of db'))
  await user.click(screen.getByLabelText('Data of jobs'))
  await waitFor(() => expect(inDialog('Copy')).toBeEnabled())
  expect(JSON.stringify(calls.map(({ body }) => body))).not.toContain('sandbox')
  expect(await violations()).toEqual([])
  await user.click(inDialog('Copy'))
  const own = { variables: { 'web/MODE': 'test' }, secret_variables: { PAY: 'sandbox' } }
  await waitFor(() => expect(calls.at(-1)?.body).toMatchObject({ ...own, data_of: ['jobs'], empty: ['db'] }))
})

test('a copy says what it holds back, and a member accepts the credentials', async () => {
  const held = [{ service: 'web', credentials: ['PAY'], work: ['the worker mail'] }]
  answer('get', 'environments/production/', { ...environment('production', { is_copy: true }), services, held })
  const accepted = answer('post', 'environments/production/accept-credentials/', {}, 202)
  const { user } = renderAt('/o/tern/projects/shop')
  expect(await screen.findByRole('region', { name: 'Paused workers' })).toHaveTextContent(/PAY.*the worker mail/)
  await user.click(await button('Accept the credentials'))
  await user.click(await button('Accept and start'))
  await waitFor(() => expect(accepted).toHaveLength(1))
})

test('Allow sends the commit that was shown, even if a newer one has arrived since', async () => {
  answer('get', 'environments/production/previews/', { ...previews, results: [fork] })
  const allowed = answer('post', 'previews/f1/allow/', fork)
  const { user } = renderAt('/o/tern/projects/shop')
  await user.click(await button('Allow #7'))
  answer('get', 'environments/production/previews/', { ...previews, results: [{ ...fork, commit: 'b'.repeat(40) }] })
  announce({ audit: ['a1'] })
  await screen.findByText('bbbbbbb')
  await user.click(inDialog('Allow aaaaaaa'))
  await waitFor(() => expect(allowed.map(({ body }) => body)).toEqual([{ commit: fork.commit, trusted: false }]))
})

test('saving the settings of previews keeps the stored token and secrets', async () => {
  answer('post', 'environments/production/copy/', { namespace: 'n', services: [] })
  const saved = answer('put', 'environments/production/previews/', previews)
  const { user } = renderAt('/o/tern/projects/shop?do=previews')
  await user.type(await screen.findByLabelText('Maximum concurrent previews'), '0')
  await user.click(inDialog('Remove MODE'))
  await user.type(screen.getByLabelText(/^Variables for forks/), 'THEME, web/PAY')
  await user.click(inDialog('Save'))
  const variables = { variables: { MODE: null }, secret_variables: {}, fork_variables: ['THEME', 'web/PAY'] }
  const settings = { ...defaultOptions, ...variables, enabled: true, limit: 50, hours: 72 }
  await waitFor(() => expect(saved[0]?.body).toEqual(settings))
})

test('a viewer sees the graph, and no dialog opens for them', async () => {
  const organizations = [{ slug: 'tern', name: 'Tern', role: 'viewer' }]
  answer('get', 'auth/session/', { ...session, user: { ...session.user, organizations } })
  renderAt('/o/tern/projects/shop?do=copy')
  await screen.findByRole('region', { name: 'Previews' })
  expect(screen.getByText('Uses db')).toBeInTheDocument()
  expect(screen.queryByRole('dialog')).not.toBeInTheDocument()
  expect(screen.queryByRole('button', { name: /Copy$|Turn off|secret/ })).not.toBeInTheDocument()
})

test.each([
  ['gone', projectTexts.noProject('gone')],
  ['shop/pr-9', projectTexts.noEnvironment('pr-9')],
])('the address %s says what is missing', async (path, name) => {
  renderAt(`/o/tern/projects/${path}`)
  expect(await screen.findByRole('heading', { name })).toBeInTheDocument()
})

test.each([
  ['forget', 'Remove from the project', 'environments/production/', '/o/tern/projects/shop'],
  ['delete', 'Delete', 'projects/p1/', '/o/tern/projects'],
])('%s asks first, and then leaves the page', async (dialog, verb, address, landing) => {
  const deleted = answer('delete', address, null, 204)
  const { user, path } = renderAt(`/o/tern/projects/shop/production?do=${dialog}`)
  await user.click(await button(verb))
  await waitFor(() => expect(path()).toBe(landing))
  expect(deleted).toHaveLength(1)
  await waitFor(() => expect(screen.queryByRole('dialog')).not.toBeInTheDocument())
})

test('an environment gets another cluster', async () => {
  const clusters = ['prod-eu', 'prod-us'].map((name, i) => ({ id: `c${i + 1}`, name, state: 'registered' }))
  answer('get', 'organizations/tern/clusters/', listOf(clusters))
  const saved = answer('put', 'environments/production/', environment('production'))
  const { user } = renderAt('/o/tern/projects/shop?do=cluster')
  await screen.findByRole('option', { name: 'prod-us' })
  await user.selectOptions(screen.getByLabelText('Cluster'), 'prod-us')
  await user.click(inDialog('Change the cluster'))
  await waitFor(() => expect(screen.queryByRole('dialog')).not.toBeInTheDocument())
  expect(saved.map(({ body }) => body)).toEqual([{ cluster: 'c2' }])
})

test.each([
  ['projects?add=true', 'organizations/tern/projects/'],
  ['projects/shop?do=add', 'projects/p1/environments/'],
])('%s shows a refusal of the namespace at its field', async (page, address) => {
  const made = answer('post', address, problem('project.taken', 'Taken', '', { namespace: ['It is taken.'] }), 409)
  const { user } = renderAt(`/o/tern/${page}`)
  await screen.findByRole('option', { name: 'prod-eu' })
  await user.type(screen.getByLabelText('Name'), 'blog{Enter}')
  expect(await screen.findByText('It is taken.')).toBeVisible()
  expect(made.map(({ body }) => body)).toEqual([{ name: 'blog', cluster: 'c1', namespace: '' }])
})

test('the command palette finds what can be done with an environment', async () => {
  const { user } = renderAt('/o/tern/projects/shop')
  await screen.findByText('Uses db')
  answer('post', 'environments/production/copy/', { namespace: 'n', services: [] })
  await user.keyboard('{Control>}k{/Control}')
  await user.type(await screen.findByRole('combobox', { name: 'Search or run a command' }), 'clone')
  await user.click(await screen.findByRole('option', { name: /^Copy shop \/ production/ }))
  expect(await screen.findByRole('dialog', { name: 'Copy production' })).toBeInTheDocument()
})
