import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { renderAt } from '../../../test/render'
import { answer, problem } from '../../../test/server'
import { answerService, service } from '../../../test/service'

const changed = {
  ...{ id: 'd1', kind: 'Deployment', name: 'web', path: 'spec.replicas', what: 'changed', live: '1', wanted: '3' },
  ...{ manager: 'kubectl', at: null, warning: '', can_revert: true, state: 'open' },
}
const sign = { playbook: 'lost_node', text: 'Pod db-0 cannot be replaced.', repair: 'Replace', node: 'node2' }

test('a difference is kept, and a pod is replaced only once its node is named', async () => {
  answerService(service)
  const found = { differences: [changed], signs: [sign], unchecked: [] }
  answer('get', 'services/s1/healing/', found)
  const kept = answer('post', 'services/s1/healing/accept/', { ...found, differences: [{ ...changed, state: 'kept' }] })
  const repairs = answer('post', 'services/s1/healing/repair/', problem('x', 'It is gone', ''), 409)
  renderAt('/o/tern/services/s1/settings/availability')
  const row = within(await screen.findByRole('group', { name: 'Deployment web: spec.replicas changed' }))
  await userEvent.click(row.getByRole('button', { name: 'Keep' }))
  await row.findByRole('button', { name: 'Report again' })
  expect(kept[0]?.body).toEqual({ differences: ['d1'], state: 'kept' })

  await userEvent.click(screen.getByRole('button', { name: 'Replace' }))
  const dialog = within(await screen.findByRole('dialog'))
  expect(dialog.getByRole('button', { name: 'Replace' })).toBeDisabled()
  await userEvent.type(dialog.getByRole('textbox'), 'node2')
  await userEvent.click(dialog.getByRole('button', { name: 'Replace' }))
  await waitFor(() => expect(repairs[0]?.body).toEqual({ playbook: 'lost_node', confirm: 'node2', pod: '' }))
  await dialog.findByText('It is gone')
})

test('only the member whose name is typed is rebuilt', async () => {
  answerService(service)
  const lost = { playbook: 'lost_member', text: 'Its volume is gone.', repair: 'Rebuild', node: '', pod: 'db-2' }
  answer('get', 'services/s1/healing/', { differences: [], signs: [lost], unchecked: [] })
  const repairs = answer('post', 'services/s1/healing/repair/', problem('x', 'It is back', ''), 409)
  renderAt('/o/tern/services/s1/settings/availability')
  await userEvent.click(await screen.findByRole('button', { name: 'Rebuild' }))
  const dialog = within(await screen.findByRole('dialog'))
  expect(dialog.getByRole('button', { name: 'Rebuild' })).toBeDisabled()
  await userEvent.type(dialog.getByRole('textbox'), 'db-2')
  await userEvent.click(dialog.getByRole('button', { name: 'Rebuild' }))
  await waitFor(() => expect(repairs[0]?.body).toEqual({ playbook: 'lost_member', confirm: '', pod: 'db-2' }))
})
