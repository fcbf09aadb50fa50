import { screen, waitFor, within } from '@testing-library/react'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, listOf } from '../../test/server'
import { providerTexts } from './rules/texts'

const provider = { id: 'p1', slug: 'acme', name: 'Acme', organization: 'tern' }
const install = {
  organization: 'beta',
  organization_name: 'Beta <b>',
  package: 'shop',
  version: '1.0.0',
  version_state: 'withdrawn',
  verdict: 'failed',
  cause: 'An image was not found',
  since: null,
  cloud: 'EKS',
  installed_at: '2026-11-21T14:00:00Z',
}
const upload = {
  id: 'o1',
  state: 'succeeded',
  error: null,
  findings: [{ level: 'warning', file: 'values.yaml', line: 3, message: 'a stands twice.' }],
  package: 'shop',
  version: '2.0.0',
  version_state: 'checked',
  channel: '',
}

beforeEach(() => {
  answer('get', 'providers/', listOf([provider]))
  answer('get', 'providers/acme/packages/', listOf([]))
  answer('get', 'providers/acme/jobs/', listOf([]))
})

test('a chart is dropped, its findings are shown, and it is listed', async () => {
  const sent = answer('post', 'providers/acme/versions/', { id: 'o1' })
  answer('get', 'providers/acme/uploads/o1/', upload)
  answer('get', 'providers/acme/packages/shop/versions/2.0.0/', { version: '2.0.0', state: 'checked' })
  const listed = answer('patch', 'providers/acme/packages/shop/versions/2.0.0/', { version: '2.0.0' })
  const packages = answer('get', 'providers/acme/packages/', listOf([]))
  const { user } = renderAt('/p/acme/packages')
  await user.upload(await screen.findByLabelText('Chart archive'), new File(['abc'], 'shop-2.0.0.tgz'))
  expect(await screen.findByText('a stands twice.')).toBeInTheDocument()
  expect(screen.getByText('values.yaml:3')).toBeInTheDocument()
  expect(sent[0]?.body).toEqual({ archive: 'YWJj', hold: true })
  await waitFor(() => expect(packages).toHaveLength(2)) // the new package is in the list below
  expect(await violations()).toEqual([])
  await user.click(screen.getByRole('button', { name: 'List it' }))
  expect(await screen.findByText(providerTexts.listed)).toBeInTheDocument()
  expect(listed[0]?.body).toEqual({ state: 'listed' })
})

test('adding a trusted job shows its publish command', async () => {
  const asked = answer('post', 'providers/acme/jobs/', {
    id: 'j1',
    workflow: '.github/workflows/release.yml',
    environment: 'production',
  })
  const { user } = renderAt('/p/acme/settings')
  await user.click(await screen.findByRole('button', { name: 'Add a trusted publisher' }))
  const dialog = await screen.findByRole('dialog')
  await user.type(within(dialog).getByLabelText('Repository ID'), '42')
  await user.type(within(dialog).getByLabelText('Environment'), 'production')
  await user.click(within(dialog).getByRole('button', { name: 'Allow publishing' }))
  expect(await screen.findByText(/--provider acme --channel edge/)).toBeInTheDocument()
  expect(asked[0]?.body).toMatchObject({ repository_id: '42', environment: 'production' })
})

test('installs of others are shown with their cause', async () => {
  const entry = { package: { name: 'shop', title: 'Shop' }, installs: 1, versions: [], failed_operations: [] }
  answer('get', 'providers/acme/packages/', listOf([entry]))
  answer('get', 'providers/acme/installs/', listOf([install]))
  renderAt('/p/acme/installs')
  expect(await screen.findByText('Beta <b>')).toBeInTheDocument()
  expect(screen.getByText('An image was not found')).toBeInTheDocument()
  expect(screen.getByRole('link', { name: 'Export as CSV' })).toHaveAttribute(
    'href',
    '/api/v1/providers/acme/installs/export/',
  )
})

test('an administrator declines with a message that the publisher reads', async () => {
  const listing = { name: 'shop', title: 'Shop', summary: '', version: '1.0.0', provider, organization: 'tern' }
  answer('get', 'catalog/requests/', listOf([listing]))
  answer('get', 'catalog/publishers/', listOf([]))
  const sent = answer('post', 'providers/acme/packages/shop/decline/', listing)
  const { user } = renderAt('/admin/providers')
  await user.click(await screen.findByRole('button', { name: 'Decline Shop' }))
  await user.type(await screen.findByLabelText('Message to the provider'), 'Add a README.')
  await user.click(screen.getByRole('button', { name: 'Decline' }))
  await waitFor(() => expect(sent[0]?.body).toEqual({ message: 'Add a README.' }))
})

test('a publisher reads why a package is not listed for everybody', async () => {
  const entry = { package: { name: 'shop', title: 'Shop' }, installs: 0, versions: [], failed_operations: [] }
  answer('get', 'providers/acme/packages/', listOf([{ ...entry, listing: 'organization', message: 'Add a README.' }]))
  renderAt('/p/acme/packages')
  expect(await screen.findByText(providerTexts.notListed('Add a README.'))).toBeInTheDocument()
})
