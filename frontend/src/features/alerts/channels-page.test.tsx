import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import type { Channel } from '../../api/types'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, listOf, problem, session } from '../../test/server'
import { alertTexts } from './rules/texts'

const chat: Channel = {
  id: 'k1',
  name: 'Chat',
  kind: 'slack',
  enabled: true,
  settings: { url: '' },
  secrets_set: ['url'],
  secrets_version: 'v1',
  severities: ['critical', 'warning'],
  clusters: [],
  packages: [],
  labels: {},
  quiet_hours: null,
  failing_since: '2026-11-21T14:00:00Z',
  last_error: 'Slack answered 404.',
  last_delivered_at: null,
}
const kinds = [
  { kind: 'email', available: false, reason: 'No mail server is set.' },
  { kind: 'webhook', available: true, reason: '' },
  { kind: 'slack', available: true, reason: '' },
]
const portal = (channels: Channel[]) => {
  answer('get', 'organizations/tern/channels/', listOf(channels))
  answer('get', 'organizations/tern/channel-kinds/', kinds)
}

test('the form says what is missing, and why a kind is not offered', async () => {
  portal([])
  const calls = answer('post', 'organizations/tern/channels/', chat, 201)
  const { user } = renderAt('/o/tern/settings/channels?add=true')
  const dialog = await screen.findByRole('dialog')
  expect(await within(dialog).findByRole('option', { name: 'Email (not available)' })).toBeDisabled()
  expect(within(dialog).getByText('Email: No mail server is set.')).toBeInTheDocument()
  await user.click(within(dialog).getByRole('button', { name: 'Add channel' }))
  expect(await within(dialog).findByText(alertTexts.noName)).toBeInTheDocument()
  await waitFor(() => expect(within(dialog).getByLabelText('Name')).toHaveFocus())
  expect(await violations(dialog)).toEqual([])
  expect(calls).toHaveLength(0)
})

test('the secret of a new webhook is shown once', async () => {
  portal([])
  const settings = { url: 'https://x.example/', secret: 'whsec_abc' }
  const made = { ...chat, id: 'k2', name: 'Mine', kind: 'webhook', settings }
  const calls = answer('post', 'organizations/tern/channels/', made, 201)
  const { user } = renderAt('/o/tern/settings/channels')
  await user.click(await screen.findByRole('button', { name: 'Add a channel' }))
  const dialog = await screen.findByRole('dialog')
  await user.type(await within(dialog).findByLabelText('Name'), 'Mine')
  await user.type(within(dialog).getByLabelText('URL'), 'https://x.example/')
  await user.click(within(dialog).getByRole('button', { name: 'Add channel' }))
  expect(await screen.findByText('whsec_abc')).toBeInTheDocument()
  expect(calls[0]?.body).toEqual({
    kind: 'webhook',
    name: 'Mine',
    settings: { url: 'https://x.example/' },
    severities: ['critical', 'warning'],
    clusters: [],
    packages: [],
    labels: {},
    quiet_hours: null,
  })
  await user.click(screen.getAllByRole('button', { name: 'Close' }).at(-1) as HTMLElement)
  await waitFor(() => expect(screen.queryByText('whsec_abc')).not.toBeInTheDocument())
})

test('a failing channel says why, and a test shows its result', async () => {
  portal([chat])
  answer('post', 'channels/k1/test/', { delivered: false, detail: 'Slack answered 410.' })
  const { user } = renderAt('/o/tern/settings/channels')
  expect(await screen.findByText('Slack answered 404.')).toBeInTheDocument()
  expect(screen.getByText(/^Failing/)).toBeInTheDocument()
  await user.click(screen.getByRole('button', { name: 'Test Chat' }))
  expect(await screen.findByText('Slack answered 410.')).toBeInTheDocument()
  answer('post', 'channels/k1/test/', { delivered: true, detail: 'Slack took it.' })
  await user.click(screen.getByRole('button', { name: 'Test Chat' }))
  expect(await screen.findByText(alertTexts.testDelivered)).toBeInTheDocument()
  expect(await violations()).toEqual([])
})

test('an edit keeps the stored secret; quiet hours use the time zone of the editor', async () => {
  portal([chat])
  answer('get', 'channels/k1/', chat)
  const calls = answer('patch', 'channels/k1/', chat)
  const { user } = renderAt('/o/tern/settings/channels')
  await user.click(await screen.findByRole('button', { name: 'More for Chat' }))
  await user.click(await screen.findByRole('menuitem', { name: 'Edit' }))
  const dialog = await screen.findByRole('dialog', { name: 'Edit Chat' })
  expect(await within(dialog).findByLabelText('Webhook URL')).toHaveValue('')
  await user.click(within(dialog).getByRole('checkbox', { name: 'Warning' }))
  await user.click(within(dialog).getByRole('switch', { name: /Quiet hours/ }))
  await user.click(within(dialog).getByRole('button', { name: 'Save' }))
  await waitFor(() => expect(screen.queryByRole('dialog')).not.toBeInTheDocument())
  expect(calls[0]?.body).toEqual({
    name: 'Chat',
    settings: {},
    severities: ['critical'],
    clusters: [],
    packages: [],
    labels: {},
    quiet_hours: { from: '22:00', to: '07:00', person: 'mira@tern.example' },
  })
  await user.click(screen.getByRole('button', { name: 'More for Chat' }))
  await user.click(await screen.findByRole('menuitem', { name: 'Disable' }))
  await waitFor(() => expect(calls[1]?.body).toEqual({ enabled: false }))
})

test('a server validation error is shown at its field', async () => {
  portal([chat])
  const detail = { 'settings.url': ['This address is not allowed.'] }
  answer('get', 'channels/k1/', chat)
  answer('patch', 'channels/k1/', problem('request.invalid', 'Invalid', 'Correct it.', detail), 400)
  const { user } = renderAt('/o/tern/settings/channels')
  await user.click(await screen.findByRole('button', { name: 'More for Chat' }))
  await user.click(await screen.findByRole('menuitem', { name: 'Edit' }))
  const dialog = await screen.findByRole('dialog', { name: 'Edit Chat' })
  await user.type(await within(dialog).findByLabelText('Webhook URL'), 'https://x.example/')
  await user.click(within(dialog).getByRole('button', { name: 'Save' }))
  expect(await within(dialog).findByText('This address is not allowed.')).toBeInTheDocument()
  await waitFor(() => expect(within(dialog).getByLabelText('Webhook URL')).toHaveFocus())
})

test('a channel is deleted after confirmation', async () => {
  portal([chat])
  const calls = answer('delete', 'channels/k1/', null, 204)
  const { user } = renderAt('/o/tern/settings/channels')
  await user.click(await screen.findByRole('button', { name: 'More for Chat' }))
  await user.click(await screen.findByRole('menuitem', { name: 'Delete' }))
  portal([])
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Delete' }))
  expect(await screen.findByText(alertTexts.noChannels)).toBeInTheDocument()
  expect(calls).toHaveLength(1)
})

test('the receiver for an Alertmanager has the address of this organization', async () => {
  portal([chat])
  const { user } = renderAt('/o/tern/settings/channels')
  await user.click(await screen.findByText(alertTexts.showAlertmanager))
  const address = `${window.location.origin}/api/v1/organizations/tern/alerts/received/`
  expect(screen.getByRole('group', { name: 'receiver' })).toHaveTextContent(`url: ${address}`)
  await user.click(screen.getByRole('button', { name: 'Copy receiver' }))
  expect(await navigator.clipboard.readText()).toContain('credentials: TOKEN')
  expect(await violations()).toEqual([])
})

test('members are told whom to ask', async () => {
  const member = { slug: 'tern', name: 'Tern Logistics', role: 'member' }
  answer('get', 'auth/session/', { ...session, user: { ...session.user, organizations: [member] } })
  answer(
    'get',
    'organizations/tern/members/',
    listOf([{ id: 'm1', email: 'a@tern.example', name: 'Anna Berg', role: 'owner' }]),
  )
  renderAt('/o/tern/settings/channels')
  expect(await screen.findByText(alertTexts.askOwners(['Anna Berg']))).toBeInTheDocument()
  expect(screen.queryByRole('button', { name: 'Add a channel' })).not.toBeInTheDocument()
})
