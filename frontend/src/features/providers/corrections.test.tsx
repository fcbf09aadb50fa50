import { screen, waitFor, within } from '@testing-library/react'
import type { Corrections } from '../../api/types'
import { sharedTexts } from '../../lib/texts'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, type Call, problem, session } from '../../test/server'
import { shownFields, withFieldMoved, withFieldShown, withTexts } from './rules/corrections'
import { originTexts, providerTexts } from './rules/texts'

const field = (title: string, order: number, group = 'Basics') => ({
  title,
  'x-form': { order, group, level: 'basic' },
})
const schema = {
  type: 'object',
  'x-all-values': true,
  properties: {
    user: field('User', 1),
    tag: field('Tag', 2),
    size: field('Disk', 1, 'Storage'),
    debug: { default: 0 },
  },
}
const shown = shownFields(schema, [])
const paths = (corrections: Corrections) => corrections.fields?.map((each) => each.path)

test('a field moves within its group, and from its end into the next group', () => {
  expect(paths(withFieldMoved({}, shown, 'user', 1))).toEqual(['tag', 'user', 'size'])
  expect(withFieldMoved({}, shown, 'tag', 1).fields).toEqual([
    { path: 'user' },
    { path: 'tag', group: 'Storage' },
    { path: 'size' },
  ])
  expect(withFieldMoved({}, shown, 'user', -1)).toEqual({})
})

test('texts change without moving a field, and an empty text restores that of the chart', () => {
  const relabelled = withTexts({}, shown, 'tag', { label: 'Edition' })
  expect(relabelled.fields).toEqual([{ path: 'user' }, { path: 'tag', label: 'Edition' }, { path: 'size' }])
  expect(withTexts(relabelled, shown, 'tag', { label: '' }).fields).toEqual([
    { path: 'user' },
    { path: 'tag' },
    { path: 'size' },
  ])
})

test('a field is hidden and shown again with its texts intact', () => {
  const off = withFieldShown(withTexts({}, shown, 'tag', { label: 'Edition' }), shown, 'tag', false)
  expect(off.fields?.at(-1)).toEqual({ path: 'tag', label: 'Edition', ask: false })
  expect(withFieldShown(off, shown, 'tag', true).fields?.at(-1)).toEqual({ path: 'tag', label: 'Edition' })
})

// Preload the lazily imported form: a cold import takes longer than a test waits.
beforeAll(() => import('../../components/schema-form/schema-form'), 60_000)

const place = 'providers/acme/packages/shop/versions/2.0.0/'
const seen = {
  version: '2.0.0',
  state: 'checked',
  corrections: {},
  since: '',
  unfit: [],
  title: 'Shop',
  summary: 'A shop.',
  category: 'web',
  keywords: ['shop'],
  icon: '',
  form: {
    schema,
    values: { user: 'admin', tag: '1.27', size: '8Gi', debug: 0 },
    values_yaml: '',
    version_paths: [],
    plans: [],
    secrets: [],
  },
  connect: {
    address: { service: '{release}-shop', port: 80, protocol: 'http', by: 'rules' },
    login: {
      entries: [{ name: 'password', value: '', secret: '{release}-shop', config_map: '', key: 'password', entry: '' }],
      by: 'rules',
    },
    services: [{ name: '{release}-shop', ports: [{ port: 80, protocol: 'http' }] }],
    secrets: [{ name: '{release}-shop', keys: ['password', 'token'] }],
  },
}
const echo = (call: Call) => {
  const corrections = call.body as Corrections
  return { ...seen, corrections, title: corrections.title ?? seen.title }
}

test('a publisher previews the form and the Connect page', async () => {
  answer('get', `${place}corrections/`, seen)
  renderAt('/p/acme/packages/shop/versions/2.0.0')
  await screen.findByText(providerTexts.installForm)
  expect(await screen.findByLabelText('User')).toHaveValue('admin')
  expect(screen.getAllByText(originTexts.rules)).toHaveLength(2)
  expect(screen.getByText('{release}-shop:80')).toBeInTheDocument()
  expect(await violations()).toEqual([])
})

test('a publisher corrects the form and the Connect page in place and publishes', async () => {
  answer('get', `${place}corrections/`, seen)
  answer('post', `${place}corrections/`, echo)
  const kept = answer('put', `${place}corrections/`, echo)
  answer('get', place, { version: '2.0.0', state: 'checked' })
  const listed = answer('patch', place, { version: '2.0.0', state: 'listed' })
  const { user } = renderAt('/p/acme/packages/shop/versions/2.0.0')
  const name = await screen.findByLabelText('Name')
  await user.clear(name)
  await user.paste('Window')
  await user.click(screen.getByRole('button', { name: 'Change the field Tag' }))
  await user.click(await screen.findByRole('menuitem', { name: 'Change label and help' }))
  await user.clear(await screen.findByLabelText('Label'))
  await user.paste('Edition')
  await user.click(screen.getByRole('button', { name: 'Change the login' }))
  await user.type(screen.getByLabelText('User name'), 'root')
  await user.click(screen.getByRole('button', { name: 'Publish' }))
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Publish' }))
  await waitFor(() => expect(listed[0]?.body).toEqual({ state: 'listed' }))
  expect(kept[0]?.body).toEqual({
    title: 'Window',
    fields: [{ path: 'user' }, { path: 'tag', label: 'Edition' }, { path: 'size' }],
    login: { username: { value: 'root' }, password: { secret: '{release}-shop', key: 'password' } },
  })
})

test('a non-owner sees a read-only preview without Save or Publish', async () => {
  const organizations = [{ slug: 'tern', name: 'Tern Logistics', role: 'member' }]
  answer('get', 'auth/session/', { ...session, user: { ...session.user, organizations } })
  answer('get', `${place}corrections/`, seen)
  renderAt('/p/acme/packages/shop/versions/2.0.0')
  expect(await screen.findByText(providerTexts.whoMayCorrect)).toBeInTheDocument()
  expect(await screen.findByLabelText('User')).toBeDisabled()
  for (const name of ['Save', 'Publish', 'Undo']) expect(screen.queryByRole('button', { name })).toBeNull()
})

test('unsaved changes ask for confirmation before navigation, and can be undone', async () => {
  answer('get', `${place}corrections/`, seen)
  answer('post', `${place}corrections/`, echo)
  const { user, path } = renderAt('/p/acme/packages/shop/versions/2.0.0')
  await user.type(await screen.findByLabelText('Name'), 's')
  expect(screen.getByText(providerTexts.notSaved)).toBeInTheDocument()
  await user.click(screen.getAllByRole('link', { name: 'Packages' })[0] as HTMLElement)
  await user.click(await screen.findByRole('button', { name: 'Cancel' }))
  expect(path()).toBe('/p/acme/packages/shop/versions/2.0.0')
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  expect(screen.getByText(providerTexts.saved)).toBeInTheDocument()
})

test('a value that does not fit the chart is reported at its field and blocks saving', async () => {
  const unfit = [{ place: 'defaults.user', detail: 'This has to be text.' }]
  answer('get', `${place}corrections/`, seen)
  answer('post', `${place}corrections/`, { ...seen, unfit })
  const { user } = renderAt('/p/acme/packages/shop/versions/2.0.0')
  await user.type(await screen.findByLabelText('User'), '1')
  expect((await screen.findAllByText(/This has to be text/)).length).toBeGreaterThan(0)
  expect(screen.getByLabelText('User')).toHaveAttribute('aria-invalid', 'true')
  expect(screen.getByRole('button', { name: 'Save' })).toBeDisabled()
})

test('an unknown version is reported as not found', async () => {
  answer('get', `${place}corrections/`, problem('not_found', 'Not found', 'shop has no version 2.0.0.'), 404)
  renderAt('/p/acme/packages/shop/versions/2.0.0')
  expect(await screen.findByRole('heading', { name: sharedTexts.notFound })).toBeInTheDocument()
})
