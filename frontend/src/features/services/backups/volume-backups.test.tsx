import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import type { VolumeBackups } from '../../../api/types'
import { violations } from '../../../test/axe'
import { renderAt } from '../../../test/render'
import { answer, protection } from '../../../test/server'
import { answerService, service } from '../../../test/service'
import { backupTexts } from './rules/texts'
import { restoreTime } from './volume-backups'

const address = '/o/tern/services/s1/backups'
const storage = { endpoint: 'https://s3.example.com', bucket: 'copies', region: '' }
const row = (volume: string, taken_at: string) => ({
  snapshot: volume + taken_at,
  volume,
  folder: '',
  taken_at,
  bytes: 2048,
  drilled_at: taken_at,
  counted: '510 000 keys',
  problem: '',
})

function given(state: VolumeBackups['status']['state'], results: VolumeBackups['results'] = [], is_continuous = false) {
  const status = { state, detail: '', schedule: '0 3 * * *', last_at: null, is_continuous }
  answerService(service)
  answer('get', 'services/s1/protection/', { ...protection, volume_backups: status })
  answer('get', 'services/s1/volume-backups/', { status, results, operation: null, takes_hooks: !is_continuous })
  answer('get', 'organizations/tern/backup-storage/', state === 'no_storage' ? { ...storage, bucket: '' } : storage)
}

test('an owner chooses an object store as the storage', async () => {
  given('no_storage')
  answer('get', 'organizations/tern/services/summaries/', { results: [{ ...service, id: 'f1', name: 'files' }] })
  const tried = { id: 'o1', state: 'succeeded', result: { checked_from: 'home' } }
  const saved = answer('post', 'organizations/tern/backup-storage/trial/', tried)
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Set backup storage' }))
  await user.selectOptions(screen.getByLabelText('Store'), await screen.findByRole('option', { name: /files/ }))
  expect(await violations()).toEqual([])
  await user.click(screen.getByRole('button', { name: 'Save' }))
  await waitFor(() => expect(saved[0]?.body).toEqual({ service: 'f1', is_moved: false }))
  await screen.findByText(/tested from home/)
})

test('a bucket that refuses is quoted, and can be saved without a check', async () => {
  given('no_storage')
  answer('get', 'organizations/tern/services/summaries/', { results: [{ ...service, id: 'f1', name: 'files' }] })
  answer('get', 'organizations/tern/clusters/', { results: [{ ...service.cluster, is_practice: false }] })
  const error = { title: 'The bucket cannot be used from home', detail: 'status 403, AccessDenied' }
  answer('post', 'organizations/tern/backup-storage/trial/', { id: 'o1', state: 'failed', error })
  const saved = answer('post', 'organizations/tern/backup-storage/', storage)
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Set backup storage' }))
  await user.selectOptions(screen.getByLabelText('Store'), await screen.findByRole('option', { name: /files/ }))
  await user.click(screen.getByRole('button', { name: 'Save' }))
  await screen.findByText(error.detail)
  expect(saved).toEqual([])
  await user.selectOptions(screen.getByLabelText('Test from'), 'nowhere')
  await user.click(screen.getByRole('button', { name: 'Save' }))
  await screen.findByText(/It was not checked/)
  expect(saved[0]?.body).toEqual({ service: 'f1', is_moved: false })
})

test('a verified backup shows its count and is restored as a new service', async () => {
  const at = '2026-11-21T03:00:40Z'
  given('on', [row('data-0', at)])
  const restored = answer('post', 'services/s1/volume-backups/restore/', { id: 'o9' }, 202)
  const { user } = renderAt(address)
  await screen.findByText(/510 000 keys/)
  await user.click(screen.getByRole('button', { name: 'Restore' }))
  await user.click(within(screen.getByRole('dialog')).getByRole('button', { name: 'Restore' }))
  const name = `${service.name}-restored`
  await waitFor(() => expect(restored[0]?.body).toEqual({ name, namespace: service.namespace, cluster: 'c1', at }))
})

test('a restore shows what it leaves out, and takes other values', async () => {
  given('on', [row('data-0', '2026-11-21T03:00:40Z')])
  const replaced = [{ path: 'ingress.host', reason: 'It stays.' }]
  answer('post', 'services/s1/volume-backups/restore/plan/', { replaced, notes: ['No records.'] })
  const restored = answer('post', 'services/s1/volume-backups/restore/', { id: 'o9' }, 202)
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Restore' }))
  const dialog = within(screen.getByRole('dialog'))
  expect(await dialog.findByRole('list')).toHaveTextContent('ingress.host: It stays.No records.')
  fireEvent.change(dialog.getByLabelText('Other values'), { target: { value: 'ingress: [' } })
  await user.click(dialog.getByRole('button', { name: 'Restore' }))
  expect(dialog.getByLabelText('Other values')).toBeInvalid()
  fireEvent.change(dialog.getByLabelText('Other values'), { target: { value: 'ingress: {host: b.example.org}' } })
  await user.click(dialog.getByRole('button', { name: 'Restore' }))
  const values = { ingress: { host: 'b.example.org' } }
  await waitFor(() => expect(restored.map(({ body }) => body)).toMatchObject([{ values }]))
})

test('the tab says what is left out, and an automatic drill does not hold a backup up', async () => {
  given('on')
  const status = { state: 'on', detail: '', schedule: '0 3 * * *', last_at: null, note: 'No records.' }
  const operation = { id: 'o1', kind: 'drill', state: 'running', summary: 'Verify', requested_by: null }
  answer('get', 'services/s1/volume-backups/', { status, results: [], operation })
  renderAt(address)
  await screen.findByText('No records.')
  expect(screen.getByRole('button', { name: 'Back up now' })).toBeEnabled()
})

test('the time of the schedule is set', async () => {
  given('on')
  const saved = answer('post', 'services/s1/volume-backups/schedule/', {})
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Change the schedule' }))
  fireEvent.change(screen.getByLabelText('Time (UTC)'), { target: { value: '22:05' } })
  await user.click(screen.getByRole('button', { name: 'Save' }))
  await waitFor(() => expect(saved[0]?.body).toEqual({ enabled: true, schedule: '5 22 * * *' }))
})

test('a row is restored with the other volumes of its run', () => {
  const times = ['21T03:00:09', '21T03:00:02', '20T03:00:08', '20T03:00:01'].map((time) => `2026-11-${time}Z`)
  const rows = times.map((time, index) => row(`data-${index % 2}`, time))
  expect(rows.map((_, index) => restoreTime(rows, index))).toEqual([times[0], times[0], times[2], times[2]])
})

test('continuous backups are turned on only after a word about the restart', async () => {
  given('off', [], true)
  const saved = answer('post', 'services/s1/volume-backups/schedule/', {})
  answer('post', 'services/s1/volume-backups/', { id: 'o1' }, 202)
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Turn on backups' }))
  const dialog = within(screen.getByRole('dialog'))
  expect(dialog.getByText(backupTexts.restarts)).toBeInTheDocument()
  expect(saved).toEqual([])
  await user.click(dialog.getByRole('button', { name: 'Turn on' }))
  await waitFor(() => expect(saved[0]?.body).toEqual({ enabled: true }))
})

test('an archive is restored to a second', async () => {
  given('on', [row('Archive', '2026-01-21T03:00:40Z')], true)
  const restored = answer('post', 'services/s1/volume-backups/restore/', { id: 'o9' }, 202)
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Restore' }))
  expect(screen.getByLabelText('The latest state')).toBeChecked()
  await user.click(screen.getByLabelText('A point in time'))
  fireEvent.change(screen.getByLabelText('Time'), { target: { value: '2026-01-22T08:00:01' } })
  await user.click(within(screen.getByRole('dialog')).getByRole('button', { name: 'Restore' }))
  const at = new Date('2026-01-22T08:00:01').toISOString().replace('.000', '')
  await waitFor(() => expect(restored[0]?.body).toMatchObject({ at }))
})

test('the retention is that of the service, and a restore to a point in time starts beside it', async () => {
  const at = '2026-01-21T03:00:40Z'
  given('on', [row('Archive', at)], true)
  const volume_backups = { state: 'on', detail: '', schedule: '0 3 * * *', last_at: at, is_continuous: true }
  answer('get', 'services/s1/protection/', { ...protection, backups: { state: 'off', keep: 12 }, volume_backups })
  const restored = answer('post', 'services/s1/volume-backups/restore/', { id: 'o9' }, 202)
  const { user } = renderAt(address)
  const retention = (await screen.findByText('Retention')).nextElementSibling as HTMLElement
  expect(retention).toHaveTextContent(/^12 days/)
  await user.click(within(retention).getByRole('button', { name: 'Restore to a point in time' }))
  expect(screen.getByLabelText('A point in time')).toBeChecked()
  await user.click(within(screen.getByRole('dialog')).getByRole('button', { name: 'Restore' }))
  await waitFor(() => expect(restored[0]?.body).toMatchObject({ at }))
})

test('hooks are edited', async () => {
  given('on')
  answer('get', 'services/s1/volume-backups/hooks/', { export_command: 'dump', import_command: '', container: '' })
  const saved = answer('post', 'services/s1/volume-backups/hooks/', {})
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Hooks' }))
  await user.type(await screen.findByLabelText('Import command'), 'load $HOST')
  await user.click(screen.getByRole('button', { name: 'Save' }))
  await waitFor(() => expect(saved[0]?.body).toEqual({ export_command: 'dump', import_command: 'load $HOST' }))
})

test('a backup shows the warnings of its export', async () => {
  given('on', [{ ...row('Export', '2026-11-21T03:00:40Z'), warnings: ['50 records are left out.'] }])
  renderAt(address)
  await screen.findByText('50 records are left out.')
})
