import { screen, waitFor, within } from '@testing-library/react'
import type { Backups } from '../../../api/types'
import { violations } from '../../../test/axe'
import { renderAt } from '../../../test/render'
import { answer, problem, protection } from '../../../test/server'
import { answerService, service } from '../../../test/service'
import { backupTexts } from './rules/texts'

const address = '/o/tern/services/s1/backups'
const off: Backups = {
  state: 'off',
  summary: '',
  last_at: null,
  paths: { enabled: 'copies.on', destination: 'store', schedule: 'copies.when', keep: 'copies.keep' },
  destination: '',
  schedule: '0 3 * * *',
  keep: 7,
  restore: null,
}
const restore = { values: { from: { folder: 'a/b' } }, time: 'from.time' }
const on: Backups = { ...off, state: 'scheduled', destination: 'files-binding', restore }
const store = { service: 'files', package: 'object-store', title: 'Store', type: 's3', secret: 'files-binding' }
const results = ['2026-11-21T03:00:40Z', '2026-11-20T03:00:41Z'].map((at) => ({ at, detail: 'One part' }))
const taken = { results, is_complete: true, problem: '' }

function given(backups: Backups | null, stores = [{ ...store, type: 'redis', secret: 'cache-binding' }, store]) {
  answerService({ ...service, version: '1.0.0', package: { ...service.package, provider: 'anywhere' } })
  answer('get', 'services/s1/protection/', { ...protection, backups })
  answer('get', 'services/s1/backups/', taken)
  answer('get', 'organizations/tern/services/bindable/', stores)
  const result = { changes: [], refusals: [], summary: '' }
  return answer('post', 'services/s1/plan/', { id: 'p1', state: 'succeeded', result })
}

test('turning backups on sets the values that the package names', async () => {
  const plans = given(off)
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Turn on backups' }))
  await screen.findByLabelText('Object store')
  expect(await violations()).toEqual([])
  await user.click(screen.getByRole('button', { name: 'Continue' }))
  const values = { copies: { on: true, when: '0 3 * * *', keep: 7 }, store: 'files-binding' }
  await waitFor(() => expect(plans[0]?.body).toEqual({ values, merge: true }))
})

test('without an object store, one can be installed', async () => {
  given(off, [])
  renderAt(`${address}?do=backups`)
  expect(await screen.findByText(backupTexts.noStore('prod-eu'))).toBeVisible()
  expect(screen.getByRole('link', { name: 'Install one' })).toHaveAttribute(
    'href',
    '/o/tern/catalogue/object-store/install?cluster=c1',
  )
})

test('a custom schedule and a store from elsewhere are kept when the form is saved', async () => {
  const plans = given({ ...on, schedule: '0 */6 * * *', destination: 'own-s3' })
  const { user } = renderAt(`${address}?do=backups`)
  await screen.findByLabelText('Secret of another S3 store')
  await user.click(screen.getByRole('button', { name: 'Continue' }))
  const values = { copies: { on: true, when: '0 */6 * * *', keep: 7 }, store: 'own-s3' }
  await waitFor(() => expect(plans[0]?.body).toEqual({ values, merge: true }))
})

test.each([
  ['Restore', 0, restore.values],
  ['Restore', 1, { from: { folder: 'a/b', time: '2026-11-20T03:00:41+00:00' } }],
  ['Restore as a new service', 0, restore.values],
])('%s %i installs a service beside this one, and a refused name is shown at its field', async (name, row, values) => {
  given(on)
  const refused = problem('service.name_taken', 'Taken', '', { name: ['This name is taken.'] })
  const installs = answer('post', 'organizations/tern/services/', refused, 409)
  const { user } = renderAt(address)
  await user.click((await screen.findAllByRole('button', { name }))[row] as HTMLElement)
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Restore' }))
  expect(await screen.findByText('This name is taken.')).toBeVisible()
  expect(installs[0]?.body).toMatchObject({ name: 'orders-restored', namespace: 'tern-orders', version: '1.0.0' })
  expect(installs[0]?.body).toHaveProperty('values', values)
})

test('a list that could not be read does not pass for an empty one', async () => {
  given(on)
  answer('get', 'services/s1/backups/', { results: [], is_complete: false, problem: 'No pod is ready.' })
  renderAt(address)
  expect(await screen.findByText(`No pod is ready. ${backupTexts.onRecord}`)).toBeVisible()
  expect(screen.queryByText(backupTexts.noneYet)).toBeNull()
})

test.each([
  [off, true],
  [null, false],
])('the tab appears only for a package that can be backed up', async (backups, hasTab) => {
  given(backups)
  renderAt('/o/tern/services/s1')
  await within(await screen.findByRole('group', { name: 'Backups' })).findByText('No backups')
  expect(
    within(screen.getByRole('navigation', { name: 'Service' })).queryByRole('link', { name: 'Backups' }) !== null,
  ).toBe(hasTab)
})
