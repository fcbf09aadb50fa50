import { screen, waitFor, within } from '@testing-library/react'
import type { Volume } from '../../api/types'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, listOf, problem } from '../../test/server'
import { volumeTexts } from './rules/texts'

const volume: Volume = {
  id: 'v1',
  name: 'data-orders-0',
  namespace: 'tern-orders',
  size: '21474836480',
  storage_class: 'gp3',
  made_at: '2026-10-01T00:00:00Z',
  kept_since: '2026-11-01T00:00:00Z',
  operation: null,
  cluster: { id: 'c1', name: 'prod-eu', is_practice: false, reachable: true },
  service: { id: 's1', name: 'orders', title: 'Kafka' },
}

test('a kept volume shows its former service, and is deleted once its name is typed', async () => {
  answer('get', 'organizations/tern/volumes/', listOf([volume]))
  const calls = answer(
    'post',
    'volumes/v1/delete/',
    { id: 'o1', kind: 'delete_volume', state: 'queued', subject: { type: 'volume', id: 'v1', name: volume.name } },
    202,
  )
  answer('get', 'operations/o1/', problem('x', 'On the way', ''), 404)
  const { user, path } = renderAt('/o/tern/volumes')
  const row = (await screen.findByText('data-orders-0')).closest('tr') as HTMLElement
  expect(within(row).getByRole('link', { name: 'orders' })).toHaveAttribute('href', '/o/tern/services/s1')
  expect(row).toHaveTextContent('20 GiB')
  expect(await violations()).toEqual([])
  await user.click(within(row).getByRole('button', { name: 'Delete data-orders-0' }))
  const dialog = await screen.findByRole('dialog', { name: 'Delete data-orders-0?' })
  const button = within(dialog).getByRole('button', { name: 'Delete the volume' })
  expect(button).toBeDisabled()
  await user.type(within(dialog).getByRole('textbox'), 'data-orders-0')
  await user.click(button)
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
  expect(calls[0]?.body).toEqual({ confirm: 'data-orders-0' })
})

test('the empty state explains when volumes are kept', async () => {
  answer('get', 'organizations/tern/volumes/', listOf([]))
  renderAt('/o/tern/volumes')
  expect(await screen.findByText(volumeTexts.empty)).toBeInTheDocument()
})
