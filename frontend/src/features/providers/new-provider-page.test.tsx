import { screen, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, listOf, problem } from '../../test/server'
import { slugOf } from './new-provider-page'

test('an owner creates the provider of the organization and is taken to its packages', async () => {
  answer('get', 'providers/acme-labs/packages/', listOf([]))
  const sent = answer(
    'post',
    'providers/',
    { id: 'p1', slug: 'acme-labs', name: 'Acme Labs', organization: 'tern' },
    201,
  )
  const { user, path, container } = renderAt('/o/tern')
  await user.click(await screen.findByRole('button', { name: /^Switch context/ }))
  await user.click(await screen.findByRole('menuitem', { name: 'Publish packages' }))
  await user.clear(await screen.findByLabelText('Name'))
  await user.type(screen.getByLabelText('Name'), 'Acme Labs')
  expect(await violations(container)).toEqual([])
  await user.click(screen.getByRole('button', { name: 'Create the provider' }))
  await waitFor(() => expect(path()).toBe('/p/acme-labs/packages'))
  expect(sent[0]?.body).toEqual({ organization: 'tern', name: 'Acme Labs', slug: 'acme-labs' })
})

test('the owner of the bundled packages and of a sample is offered to publish under their own name', async () => {
  const bundled = { id: 'p0', slug: 'anywhere', name: 'Anywhere', organization: 'tern', is_sample: false }
  const sample = { id: 'p1', slug: 'sample-0123abcd', name: 'Sample provider', organization: 'tern', is_sample: true }
  answer('get', 'providers/', listOf([bundled, sample]))
  const { user } = renderAt('/o/tern')
  await user.click(await screen.findByRole('button', { name: /^Switch context/ }))
  expect(await screen.findByRole('menuitem', { name: 'Publish packages' })).toBeInTheDocument()
  expect(screen.getByRole('menuitem', { name: 'Anywhere' })).toBeInTheDocument()
})

test('a taken name is shown at its field', async () => {
  answer(
    'post',
    'providers/',
    problem('request.invalid', 'Taken', '', { slug: ['Another provider has this name.'] }),
    400,
  )
  const { user } = renderAt('/o/tern/publish')
  await user.click(await screen.findByRole('button', { name: 'Create the provider' }))
  expect(await screen.findByText('Another provider has this name.')).toBeVisible()
})

test('short names', () => {
  expect(slugOf(' Ünïcode & Söhne! ')).toBe('unicode-sohne')
  expect(slugOf('--')).toBe('')
})
