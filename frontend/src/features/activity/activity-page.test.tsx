import { screen, waitFor } from '@testing-library/react'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, type Call, listOf, problem } from '../../test/server'
import { activityTexts } from './rules/texts'

const entry = {
  id: 'a1',
  at: '2026-11-21T14:00:00Z',
  actor: { email: 'mira@tern.example' },
  action: 'service.scale',
  subject: { type: 'service', id: 's1', name: 'orders' },
  detail: { summary: 'Scale brokers from 3 to 5', cluster: 'prod-eu' },
}

test('says who did what to which service, once', async () => {
  answer('get', 'organizations/tern/audit/', listOf([entry]))
  renderAt('/o/tern/activity')
  const link = await screen.findByRole('link', { name: 'orders' })
  expect(link).toHaveAttribute('href', '/o/tern/services/s1')
  expect(link.closest('li')).toHaveTextContent(/Started scaling orders: brokers from 3 to 5\s*mira@tern\.example$/)
  expect(await violations()).toEqual([])
})
test('an entry that started an operation shows how that ended', async () => {
  const operation = '72b7e1c2-3854-4d70-b268-e57eccfe29e9'
  answer('get', 'organizations/tern/audit/', listOf([{ ...entry, detail: { ...entry.detail, operation } }]))
  answer('get', 'organizations/tern/operations/', ({ url }: Call) =>
    listOf(url.searchParams.has('state') ? [] : [{ id: operation, state: 'failed' }]),
  )
  renderAt('/o/tern/activity')
  expect(await screen.findByRole('link', { name: 'Failed' })).toHaveAttribute('href', `/o/tern/operations/${operation}`)
})
test('searches and filters on the server, with the state in the URL', async () => {
  answer(
    'get',
    'organizations/tern/members/',
    listOf([
      { id: 'm1', email: 'mira@tern.example', name: 'Mira Koch', role: 'owner', joined_at: '2026-11-01T00:00:00Z' },
    ]),
  )
  const calls = answer('get', 'organizations/tern/audit/', listOf([entry]))
  const { user, search } = renderAt('/o/tern/activity')
  await user.type(await screen.findByRole('searchbox', { name: 'Search the activity' }), 'orders')
  await user.click(screen.getByRole('button', { name: 'Person' }))
  await user.click(await screen.findByRole('menuitemcheckbox', { name: 'Mira Koch' }))
  await user.keyboard('{Escape}')
  await user.click(screen.getByRole('button', { name: 'Subject' }))
  await user.click(await screen.findByRole('menuitemcheckbox', { name: 'Services' }))
  await waitFor(() => expect(search()).toEqual({ q: 'orders', actor: 'mira@tern.example', subject: 'service' }))
  await waitFor(() =>
    expect([...(calls.at(-1)?.url.searchParams ?? [])]).toEqual([
      ['q', 'orders'],
      ['actor', 'mira@tern.example'],
      ['subject', 'service'],
    ]),
  )
})
test('has different empty states for no entries and no matches', async () => {
  answer('get', 'organizations/tern/audit/', listOf([]))
  const { user, unmount } = renderAt('/o/tern/activity?q=kafak')
  expect(await screen.findByText(activityTexts.noMatch('kafak'))).toBeInTheDocument()
  await user.click(screen.getByRole('button', { name: 'Clear filters' }))
  expect(await screen.findByText(activityTexts.empty)).toBeInTheDocument()
  unmount()
})
test('shows an error when access is denied', async () => {
  answer('get', 'organizations/tern/audit/', problem('access.forbidden', 'Owners can read this', 'Ask an owner.'), 403)
  renderAt('/o/tern/activity')
  expect(await screen.findByText('Owners can read this')).toBeInTheDocument()
})
