import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, listOf, problem } from '../../test/server'
import { accountTexts } from './rules/texts'

const token = {
  id: 't1',
  name: 'pipeline',
  prefix: 'aw_3f9c',
  created_at: '2026-11-01T00:00:00Z',
  expires_at: null,
  last_used_at: null,
}
const portal = (tokens: unknown[]) => answer('get', 'account/tokens/', listOf(tokens))

test('a new token is shown once', async () => {
  portal([])
  const calls = answer(
    'post',
    'account/tokens/',
    { id: 't2', name: 'laptop', token: 'aw_secret', created_at: '2026-11-01T00:00:00Z', expires_at: null },
    201,
  )
  const { user } = renderAt('/account/tokens')
  expect(await screen.findByText(accountTexts.noTokens)).toBeInTheDocument()
  await user.click(screen.getByRole('button', { name: 'New token' }))
  const dialog = await screen.findByRole('dialog')
  await user.type(within(dialog).getByLabelText('Name'), 'laptop')
  await user.click(within(dialog).getByRole('button', { name: 'Create token' }))
  expect(await screen.findByText('aw_secret')).toBeInTheDocument()
  expect(calls[0]?.body).toEqual({ name: 'laptop', expires_in_days: 90 })
  await user.click(screen.getAllByRole('button', { name: 'Close' }).at(-1) as HTMLElement)
  await waitFor(() => expect(screen.queryByText('aw_secret')).not.toBeInTheDocument())
})

test('a token is revoked after a confirmation that explains the effect', async () => {
  portal([token])
  const calls = answer('delete', 'account/tokens/t1/', null, 204)
  const { user } = renderAt('/account/tokens')
  await screen.findByRole('button', { name: 'Revoke token pipeline' })
  expect(await violations()).toEqual([])
  await user.click(screen.getByRole('button', { name: 'Revoke token pipeline' }))
  expect(await screen.findByText(accountTexts.revoking)).toBeInTheDocument()
  await user.click(screen.getByRole('button', { name: 'Revoke token' }))
  await waitFor(() => expect(calls).toHaveLength(1))
})

test('a wrong current password is shown at its field', async () => {
  portal([])
  answer(
    'post',
    'account/password/',
    problem('account.wrong_password', 'The current password is wrong', 'Check it.', {
      current_password: ['This is not right.'],
    }),
    400,
  )
  const { user } = renderAt('/account/security')
  await user.type(await screen.findByLabelText('Current password'), 'old')
  await user.type(screen.getByLabelText('New password'), 'long enough 1')
  await user.click(screen.getByRole('button', { name: 'Change password' }))
  expect(await screen.findByText('This is not right.')).toBeInTheDocument()
  expect(screen.getByLabelText('Current password')).toHaveAttribute('aria-invalid', 'true')
})
