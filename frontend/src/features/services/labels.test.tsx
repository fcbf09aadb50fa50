import { screen, waitFor, within } from '@testing-library/react'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, listOf, problem } from '../../test/server'
import { answerService, service } from '../../test/service'

const labels = { team: 'payments', env: 'prod' }
const dialog = async () => within(await screen.findByRole('dialog', { name: 'Labels of orders' }))

beforeEach(() => {
  answerService({ ...service, labels })
  answer('get', 'services/s1/labels/', { labels })
})

test('labels are added and removed, and only those are sent', async () => {
  const sent = answer('patch', 'services/s1/labels/', service)
  const { user } = renderAt('/o/tern/services/s1?do=label')
  const shown = await dialog()
  expect(await violations()).toEqual([])
  await user.click(shown.getByRole('button', { name: 'Remove env=prod' }))
  await user.type(shown.getByRole('textbox', { name: 'Add a label' }), 'tier=1')
  await user.click(shown.getByRole('button', { name: 'Add' }))
  await user.type(shown.getByRole('textbox', { name: 'Add a label' }), 'plain')
  await user.click(shown.getByRole('button', { name: 'Save' }))
  await waitFor(() => expect(screen.queryByRole('dialog')).not.toBeInTheDocument())
  expect(sent.map((call) => call.body)).toEqual([{ labels: { env: null, tier: '1', plain: '' } }])
})

test('a refused label is reported beside the input', async () => {
  const refused = {
    ...problem('service.bad_labels', 'These labels cannot be used', ''),
    fields: { labels: ['The value of team'] },
  }
  answer('patch', 'services/s1/labels/', refused, 400)
  const { user } = renderAt('/o/tern/services/s1?do=label')
  const shown = await dialog()
  await user.type(shown.getByRole('textbox', { name: 'Add a label' }), 'team=two words{Enter}')
  expect(await shown.findByText('The value of team')).toBeInTheDocument()
})

test('a label leads to the services that have it', async () => {
  answer('get', 'organizations/tern/services/totals/', {
    clusters: [],
    packages: [],
    namespaces: [],
    labels: [{ name: 'team', value: 'payments', services: 2 }],
  })
  const asked = answer('get', 'organizations/tern/services/summaries/', listOf([]))
  const { user } = renderAt('/o/tern/services/s1')
  await user.click(await screen.findByRole('link', { name: 'team=payments' }))
  await screen.findByRole('button', { name: 'Label: team=payments' })
  expect(asked.at(-1)?.url.searchParams.getAll('label')).toEqual(['team=payments'])
})
