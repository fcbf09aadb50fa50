import { screen } from '@testing-library/react'
import { renderAt } from '../../test/render'
import { answerService, service } from '../../test/service'

test('a service from a file is marked, and its settings name the file', async () => {
  answerService({ ...service, managed_by: { name: 'shop', file: 'deploy/orders.yaml' } })
  renderAt('/o/tern/services/s1/settings/danger-zone')
  const note = await screen.findByRole('region', { name: 'Managed from git' })
  expect(note).toHaveTextContent('Make changes in deploy/orders.yaml of the set shop.')
  expect(screen.getByText('managed from git')).toBeInTheDocument()
})
