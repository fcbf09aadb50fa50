import { screen, waitFor, within } from '@testing-library/react'
import { editTexts } from '../../lib/save-form'
import { violations } from '../../test/axe'
import { offer } from '../../test/management'
import { renderAt } from '../../test/render'
import { answer, listOf, problem } from '../../test/server'
import { providerTexts } from './rules/texts'

const version = (number: string, state: string, channels: string[] = []) => ({
  version: number,
  app_version: '1',
  published_at: '2026-11-21T14:00:00Z',
  digest: 'a'.repeat(64),
  state,
  reason: '',
  successor: '',
  channels,
})
const item = {
  kind: 'package',
  name: 'shop',
  title: 'Shop',
  category: 'web',
  icon_url: '',
  listing: 'organization',
  provider: { slug: 'acme', name: 'Acme' },
  versions: [version('2.0.0', 'listed', ['stable']), version('1.0.0', 'listed')],
}
const place = 'providers/acme/packages/shop/'
const entry = {
  package: { name: 'shop', title: 'Shop' },
  listing: 'organization',
  message: 'Add a README.',
  installs: 3,
  versions: [{ version: '1.0.0', installs: 3, health: { healthy: 3 } }],
  failed_operations: [],
}

beforeEach(() => {
  answer('get', place, item)
  answer('get', 'providers/acme/packages/', listOf([entry]))
  answer(
    'get',
    `${place}organizations/`,
    listOf([{ organization: 'beta', state: 'pending', since: '2026-11-21T14:00:00Z' }]),
  )
})

async function choose(user: ReturnType<typeof renderAt>['user'], number: string, action: string) {
  await user.click(await screen.findByRole('button', { name: `Change ${number}` }))
  await user.click(await screen.findByRole('menuitem', { name: action }))
  return screen.findByRole('dialog')
}

test('withdrawing says what becomes of running services, needs a reason, and can be undone', async () => {
  const missing = problem('package.reason_missing', 'The reason is missing', 'Say why.', { reason: ['Say why.'] })
  answer('get', `${place}versions/1.0.0/`, version('1.0.0', 'listed'))
  const asked = answer('patch', `${place}versions/1.0.0/`, missing, 400)
  const { user } = renderAt('/p/acme/packages/shop')
  const dialog = await choose(user, '1.0.0', 'Withdraw…')
  expect(await within(dialog).findByText(providerTexts.keepRunning(3), { exact: false })).toBeInTheDocument()
  expect(await violations()).toEqual([])
  await user.click(within(dialog).getByRole('button', { name: 'Withdraw' }))
  expect(await within(dialog).findByText('Say why.')).toBeInTheDocument()
  const done = answer('patch', `${place}versions/1.0.0/`, version('1.0.0', 'withdrawn'))
  await user.type(within(dialog).getByLabelText('Reason'), 'It loses data.')
  await user.type(within(dialog).getByLabelText('Replacement'), '2.0.0')
  await user.click(within(dialog).getByRole('button', { name: 'Withdraw' }))
  await user.click(await screen.findByRole('button', { name: 'Undo' }))
  await waitFor(() => expect(done).toHaveLength(2))
  expect([asked.length, ...done.map((call) => call.body)]).toEqual([
    1,
    { state: 'withdrawn', reason: 'It loses data.', successor: '2.0.0' },
    { state: 'listed', reason: '', successor: '' },
  ])
})

test('an Undo that would overwrite the change of somebody else is refused, and that is shown', async () => {
  const done = answer('patch', `${place}versions/1.0.0/`, version('1.0.0', 'deprecated'))
  answer('get', `${place}versions/1.0.0/`, () => version('1.0.0', done.length > 0 ? 'withdrawn' : 'listed'))
  const { user } = renderAt('/p/acme/packages/shop')
  await user.click(within(await choose(user, '1.0.0', 'Deprecate…')).getByRole('button', { name: 'Deprecate' }))
  await user.click(await screen.findByRole('button', { name: 'Undo' }))
  expect(await screen.findByText(editTexts.changed(['state']))).toBeInTheDocument()
  expect(done).toHaveLength(1)
})

test('a channel is moved to another version, and removed after confirmation', async () => {
  answer('get', `${place}channels/`, listOf([{ name: 'stable', version: '2.0.0' }]))
  const moved = answer('post', `${place}channels/`, { name: 'stable', version: '1.0.0' })
  const removed = answer('delete', `${place}channels/stable/`, null, 204)
  const { user } = renderAt('/p/acme/packages/shop')
  await user.selectOptions(await screen.findByLabelText('Version of stable'), '1.0.0')
  expect(await screen.findByText(providerTexts.channelMoved('stable', '1.0.0'))).toBeInTheDocument()
  expect(moved[0]?.body).toEqual({ name: 'stable', version: '1.0.0' })
  await user.click(screen.getByRole('button', { name: 'Remove stable' }))
  expect(removed).toHaveLength(0)
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Remove' }))
  await waitFor(() => expect(removed).toHaveLength(1))
})

test('a package is shared with an organization, and everybody gets it after a review', async () => {
  const unknown = problem('not_found', 'Not found', 'There is no organization gama.', {
    organization: ['There is no organization gama.'],
  })
  answer('post', `${place}organizations/`, unknown, 404)
  const requested = answer('post', `${place}share/`, {})
  const { user } = renderAt('/p/acme/packages/shop')
  expect(await screen.findByText('beta')).toBeInTheDocument()
  expect(screen.getByText('beta').nextSibling).toHaveTextContent('Pending')
  expect(await screen.findByText(/Add a README/)).toBeInTheDocument()
  await user.type(screen.getByLabelText('Share it with'), 'gama')
  await user.click(screen.getByRole('button', { name: 'Share' }))
  expect(await screen.findByText('There is no organization gama.')).toBeInTheDocument()
  await user.click(screen.getByRole('button', { name: 'List for everybody' }))
  await waitFor(() => expect(requested).toHaveLength(1))
})

test('release notes are edited in place', async () => {
  answer('get', `${place}versions/2.0.0/`, { ...version('2.0.0', 'listed'), release_notes: '- Faster' })
  const saved = answer('patch', `${place}versions/2.0.0/`, version('2.0.0', 'listed'))
  const { user } = renderAt('/p/acme/packages/shop')
  const dialog = await choose(user, '2.0.0', 'Release notes…')
  const notes = await within(dialog).findByLabelText('Notes')
  expect(notes).toHaveValue('- Faster')
  await user.type(notes, '!')
  await user.click(within(dialog).getByRole('button', { name: 'Save' }))
  await waitFor(() => expect(saved[0]?.body).toEqual({ release_notes: '- Faster!' }))
})

test('an owner offers management with a target for one plan, and withdraws the offer', async () => {
  answer('get', place, { ...item, plans: [{ name: 'standard', title: 'Standard' }] })
  const offered = answer('post', `${place}management/`, () => {
    answer('get', `${place}management/`, offer)
    return offer
  })
  const withdrawn = answer('delete', `${place}management/`, null, 204)
  const { user } = renderAt('/p/acme/packages/shop')
  await user.click(await screen.findByRole('button', { name: 'Offer management' }))
  await user.type(await screen.findByLabelText('Target of the plan Standard (%)'), '99.95{Enter}')
  expect(await screen.findByText('99.95 %')).toBeVisible()
  expect(offered[0]?.body).toEqual({ availability_targets: { standard: 99.95 } })
  await user.click(screen.getByRole('button', { name: 'Withdraw offer' }))
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Withdraw offer' }))
  await waitFor(() => expect(withdrawn).toHaveLength(1))
})
