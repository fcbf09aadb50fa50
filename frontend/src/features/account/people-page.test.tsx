import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, listOf, problem, session } from '../../test/server'

const people = [
  { id: 'm1', email: 'mira@tern.example', name: 'Mira Koch', role: 'owner', joined_at: '2026-11-01T00:00:00Z' },
  { id: 'm2', email: 'bob@tern.example', name: '', role: 'viewer', joined_at: '2026-11-01T00:00:00Z' },
].map((person) => ({ ...person, sources: [{ via: 'direct', team: '', role: person.role }] }))
const invitation = {
  id: 'i1',
  organization: { slug: 'tern', name: 'Tern Logistics' },
  email: 'carol@tern.example',
  role: 'member',
  invited_by: 'mira@tern.example',
  invited_at: '2026-11-01T00:00:00Z',
  link: 'https://anywhere.example/invitations',
}
const organization = { id: 'o1', slug: 'tern', name: 'Tern Logistics', role: 'owner', consoles: 'members' }
const portal = (invited: unknown[] = []) => {
  answer('get', 'organizations/tern/', organization)
  answer('get', 'organizations/tern/members/', listOf(people))
  answer('get', 'organizations/tern/invitations/', listOf(invited))
}

test('an owner changes the role of a person', async () => {
  portal()
  answer('get', 'organizations/tern/members/m2/', people[1])
  const calls = answer('patch', 'organizations/tern/members/m2/', { ...people[1], role: 'member' })
  const { user } = renderAt('/o/tern/settings/members')
  await user.selectOptions(await screen.findByLabelText('Role of bob@tern.example'), 'member')
  await waitFor(() => expect(calls[0]?.body).toEqual({ role: 'member' }))
})

test('an invited person is shown as invited, with a link to send', async () => {
  portal()
  const calls = answer(
    'post',
    'organizations/tern/members/',
    {
      id: 'i1',
      email: invitation.email,
      name: '',
      role: 'member',
      state: 'invited',
      joined_at: null,
      link: invitation.link,
    },
    201,
  )
  const { user } = renderAt('/o/tern/settings/members')
  await user.click(await screen.findByRole('button', { name: 'Invite a person' }))
  answer('get', 'organizations/tern/invitations/', listOf([invitation]))
  const dialog = await screen.findByRole('dialog')
  await user.type(within(dialog).getByLabelText('Email'), invitation.email)
  await user.click(within(dialog).getByRole('button', { name: 'Invite' }))
  expect(await screen.findByText(invitation.link)).toBeInTheDocument()
  expect(calls[0]?.body).toEqual({ email: invitation.email, role: 'member' })
  await user.click(screen.getByRole('button', { name: 'Done' }))
  expect(
    await screen.findByRole('button', { name: `Withdraw the invitation of ${invitation.email}` }),
  ).toBeInTheDocument()
  await waitFor(() => expect(screen.queryByRole('dialog')).not.toBeInTheDocument())
  expect(await violations()).toEqual([])
})

test('an invited person accepts and joins the organization', async () => {
  const alone = { ...session, user: { ...session.user, organizations: [], invitations: 1 } }
  answer('get', 'auth/session/', alone)
  answer('get', 'invitations/', listOf([invitation]))
  const calls = answer('post', 'invitations/i1/accept/', { slug: 'tern', name: 'Tern Logistics', role: 'member' })
  const { user, path } = renderAt('/invitations')
  const accept = await screen.findByRole('button', { name: 'Accept the invitation to Tern Logistics' })
  expect(path()).toBe('/organizations')
  expect(await violations()).toEqual([])
  answer('get', 'auth/session/', session)
  answer('get', 'invitations/', listOf([]))
  await user.click(accept)
  expect(await screen.findByRole('link', { name: 'Members of Tern Logistics' })).toBeInTheDocument()
  expect(calls).toHaveLength(1)
})

test('a new organization opens, and a taken name is shown at its field', async () => {
  answer('get', 'invitations/', listOf([]))
  answer(
    'post',
    'organizations/',
    problem('organization.slug_taken', 'This name is taken', 'Choose another.', { slug: ['This is taken.'] }),
    409,
  )
  const { user, path } = renderAt('/organizations')
  await user.click(await screen.findByRole('button', { name: 'New organization' }))
  const dialog = await screen.findByRole('dialog')
  await user.type(within(dialog).getByLabelText('Name'), 'Blue')
  await user.click(within(dialog).getByRole('button', { name: 'Create organization' }))
  expect(await within(dialog).findByText('This is taken.')).toBeInTheDocument()
  answer(
    'post',
    'organizations/',
    { id: 'o2', slug: 'blue', name: 'Blue', role: 'owner', created_at: '2026-11-01T00:00:00Z' },
    201,
  )
  answer('get', 'organizations/blue/overview/', { needs_attention: [], recent: [], counts: {} })
  await user.click(within(dialog).getByRole('button', { name: 'Create organization' }))
  await waitFor(() => expect(path()).toBe('/o/blue'))
})

test('an owner says who may open consoles', async () => {
  portal()
  const calls = answer('patch', 'organizations/tern/', { ...organization, consoles: 'nobody' })
  const { user } = renderAt('/o/tern/settings')
  const choice = await screen.findByLabelText('Who may open consoles of services')
  await user.selectOptions(choice, 'nobody')
  await waitFor(() => expect(choice).toHaveValue('nobody'))
  expect(calls[0]?.body).toEqual({ consoles: 'nobody' })
})

test('an owner renames the organization', async () => {
  portal()
  const calls = answer('patch', 'organizations/tern/', { ...organization, name: 'Tern Freight' })
  const { user } = renderAt('/o/tern/settings')
  const name = await screen.findByLabelText('Name')
  await user.clear(name)
  await user.type(name, 'Tern Freight ')
  await user.click(screen.getByRole('button', { name: 'Save' }))
  await waitFor(() => expect(calls[0]?.body).toEqual({ name: 'Tern Freight' }))
})
