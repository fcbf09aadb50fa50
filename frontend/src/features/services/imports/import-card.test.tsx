import { screen, waitFor, within } from '@testing-library/react'
import type { ServiceImport } from '../../../api/types'
import { violations } from '../../../test/axe'
import { renderAt } from '../../../test/render'
import { answer, problem } from '../../../test/server'
import { answerService } from '../../../test/service'

const offered: ServiceImport = {
  schemes: ['postgresql'],
  takes_files: true,
  excludes_schemas: true,
  refusal: '',
  latest: null,
}
const copied: NonNullable<ServiceImport['latest']> = {
  stage: 'copied',
  source: 'postgresql://shop@db.example.com/shop',
  excluded_schemas: [],
  file_bytes: 0,
  received_bytes: null,
  findings: [{ level: 'warning', code: 'import', title: 'These tables have no key.', detail: '', fix: '' }],
  follows: true,
  pause_seconds: 3,
  lag_bytes: 0,
  measured_at: null,
  problem: '',
  operation: null,
}
const card = async () => within(await screen.findByRole('region', { name: /^Import from postgresql/ }))

beforeEach(() => answerService())

test('a source is only checked at first, and a URI that is refused is marked', async () => {
  answer('get', 'services/s1/import/', offered)
  const refusal = { ...problem('import.invalid_source', 'Refused', 'Why.'), fields: { uri: ['It has no host.'] } }
  const asked = answer('post', 'services/s1/import/', refusal, 400)
  const { user } = renderAt('/o/tern/services/s1/settings')
  await user.click(await screen.findByRole('button', { name: 'Import a database' }))
  await user.type(await screen.findByLabelText('URI of the source'), 'postgresql://')
  await user.type(screen.getByLabelText('Schemas to exclude'), 'old, a b,')
  await user.click(screen.getByRole('button', { name: 'Check' }))
  expect(await screen.findByText('It has no host.')).toBeInTheDocument()
  expect(asked[0]?.body).toEqual({ uri: 'postgresql://', check_only: true, excluded_schemas: ['old', 'a b'] })
  expect(await violations()).toEqual([])
})

test('a copy that does not follow says why, and is finished only after a confirmation', async () => {
  answer('get', 'services/s1/import/', { ...offered, latest: { ...copied, problem: 'The slot is lost.' } })
  const asked = answer('post', 'services/s1/import/finish/', problem('import.not_possible', 'Refused', 'Why.'), 409)
  const { user } = renderAt('/o/tern/services/s1')
  const shown = await card()
  expect(shown.getByRole('status')).toHaveTextContent('It is not replicating from the source. The slot is lost.')
  expect(shown.getByText('These tables have no key.')).toBeInTheDocument()
  await user.click(shown.getByRole('button', { name: 'Cut over' }))
  const dialog = within(await screen.findByRole('dialog'))
  expect(asked).toHaveLength(0)
  await user.click(dialog.getByRole('button', { name: 'Cut over' }))
  await waitFor(() => expect(asked).toHaveLength(1))
})
