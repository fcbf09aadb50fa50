import { screen, waitFor, within } from '@testing-library/react'
import { editTexts } from '../../lib/save-form'
import { violations } from '../../test/axe'
import { answerRole, incident, managedService, offer, restart } from '../../test/management'
import { renderAt } from '../../test/render'
import { announce, answer } from '../../test/server'
import { answerService } from '../../test/service'
import { supportTexts } from './rules/texts'

const route = 'services/s1/management/'
const address = '/o/tern/services/s1/settings/support'
const grant = {
  since: '2026-12-01T00:00:00Z',
  limits: managedService.limits,
  note: '',
  incidents: [],
  actions: [restart],
}

beforeEach(() => {
  answerService()
  answer('get', route, { offer, grant })
  answer('get', 'catalog/packages/postgresql/', {
    plans: [
      { name: 'small', title: 'Small' },
      { name: 'large', title: 'Large' },
    ],
  })
})

test('a customer reads the consent, starts management and ends it', async () => {
  answer('get', route, { offer, grant: null })
  const started = answer('post', route, { offer, grant })
  const ended = answer('delete', route, null, 204)
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Start management' }))
  expect(await screen.findByRole('dialog')).toHaveTextContent(/beside your data.*99.5 %/)
  answer('get', route, { offer, grant })
  await user.click(screen.getByRole('button', { name: 'Agree and start' }))
  expect(await screen.findByRole('link', { name: 'managed by Acme' })).toBeVisible()
  expect(await violations()).toEqual([])
  await user.click(screen.getByRole('button', { name: 'End management' }))
  answer('get', route, { offer: { ...offer, is_offered: false }, grant: null })
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'End management' }))
  expect(await screen.findByText(supportTexts.notOffered('Acme'))).toBeVisible()
  expect([started.length, ended.length]).toEqual([1, 1])
})

test('limits are saved with the window, and an emptied one is removed', async () => {
  const sent = answer('post', route, { offer, grant })
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Change limits' }))
  await user.click(await screen.findByLabelText('Large'))
  await user.clear(screen.getByLabelText('Maximum replicas'))
  await user.type(screen.getByLabelText('Minimum replicas'), '2')
  await user.click(screen.getByLabelText('Only in a maintenance window'))
  await user.click(screen.getByRole('button', { name: 'Save' }))
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(sent[0]?.body).toEqual({
    min_replicas: 2,
    max_replicas: null,
    max_volume_gib: 50,
    plans: ['small'],
    window: { days: ['sat', 'sun'], from: '02:00', to: '05:00', time_zone: 'Europe/Berlin' },
  })
})

test('saving limits does not start management again after somebody has ended it', async () => {
  const sent = answer('post', route, { offer, grant })
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Change limits' }))
  answer('get', route, { offer, grant: null })
  await user.click(await screen.findByRole('button', { name: 'Save' }))
  expect(await screen.findByText(editTexts.title)).toBeVisible()
  expect(sent).toEqual([])
})

test('a viewer sees actions, updates and the note as they come, and can change nothing', async () => {
  answerRole('viewer')
  const past = { ...incident, id: 'i0', cause: 'Old cause', state: 'resolved', recovered_at: '2026-12-28T10:30:00Z' }
  answer('get', route, { offer, grant: { ...grant, incidents: [past] } })
  renderAt(address)
  expect(await screen.findByRole('region', { name: 'Provider actions' })).toHaveTextContent('It hangs.')
  expect(screen.getByRole('region', { name: 'Incidents' })).toHaveTextContent('Old cause')
  expect(screen.queryByRole('region', { name: /^Incident:/ })).toBeNull()
  expect(screen.queryByRole('button', { name: /limits|management/ })).toBeNull()
  const updates = [{ at: '2026-12-28T11:55:00Z', kind: 'resolved', text: '<b>Fixed</b>' }]
  const resolved = { ...incident, state: 'resolved', recovered_at: '2026-12-28T11:52:00Z', updates }
  answer('get', route, { offer, grant: { ...grant, note: 'It is your cluster.', incidents: [resolved, past] } })
  announce({ support: ['g1'] })
  expect(await screen.findByRole('region', { name: /^Incident:/ })).toHaveTextContent(/lasted 12 min.*<b>Fixed<\/b>/)
  expect(screen.getByText('It is your cluster.')).toBeVisible()
})
