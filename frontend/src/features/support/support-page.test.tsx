import { screen, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, listOf, problem } from '../../test/server'

const at = '2026-11-21T14:00:00Z'
const request = {
  id: 'r1',
  organization: 'beta',
  provider: 'acme',
  package: 'web',
  version: '1.0.0',
  created_at: at,
  expires_at: '2126-11-21T14:00:00Z',
  ended_at: null,
  is_open: true,
  shows_logs: false,
  messages: [{ at, by: 'mira@beta.example', is_from_provider: false, text: 'It stopped.' }],
  views: [],
}
const shown = {
  name: 'shop',
  package: 'web',
  version: '1.0.0',
  plan: '',
  verdict: 'failed',
  reason: 'The disk is full.',
  since: at,
  kubernetes: '1.34.1',
  objects: {
    observed_at: at,
    workloads: [{ kind: 'Deployment', name: 'shop', ready: 0, desired: 1 }],
    claims: [],
    others: [],
  },
  events: [],
}

test('the provider loads a service only on request, and replies', async () => {
  answer('get', 'providers/acme/support/', listOf([request]))
  const looks = answer('get', 'providers/acme/support/r1/', shown)
  const sent = answer('post', 'providers/acme/support/r1/messages/', {}, 201)
  const { user, container } = renderAt('/p/acme/support')
  expect(await screen.findByText('It stopped.')).toBeVisible()
  expect(looks).toHaveLength(0)
  expect(screen.queryByRole('button', { name: 'View the logs' })).toBeNull()
  await user.click(screen.getByRole('button', { name: 'View the service' }))
  expect(await screen.findByText(/The disk is full/)).toBeVisible()
  expect(looks).toHaveLength(1)
  await user.type(screen.getByLabelText('Message'), 'Give it a larger disk.')
  await user.click(screen.getByRole('button', { name: 'Send' }))
  await waitFor(() => expect(sent[0]?.body).toEqual({ text: 'Give it a larger disk.' }))
  expect(await violations(container)).toEqual([])
})

test('a request that ended meanwhile says so', async () => {
  answer('get', 'providers/acme/support/', listOf([request]))
  answer('get', 'providers/acme/support/r1/', problem('support.ended', 'This support request has ended', ''), 409)
  const { user } = renderAt('/p/acme/support')
  await user.click(await screen.findByRole('button', { name: 'View the service' }))
  expect(await screen.findByText('This support request has ended')).toBeVisible()
})
