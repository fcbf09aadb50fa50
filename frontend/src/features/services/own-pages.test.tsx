import { screen } from '@testing-library/react'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, problem, session } from '../../test/server'
import { answerService, service } from '../../test/service'

const address = '/o/tern/services/s1'

function givenApp(): void {
  answerService({ ...service, has_variables: true })
  answer('get', 'services/s1/values/', { values: { env: { MODE: 'fast' }, secrets: { KEY: { $secret: true } } } })
  answer('get', 'services/s1/provided-variables/', problem('cluster.unreachable', 'prod-eu does not answer', ''), 502)
}

test('an operator sees the variables and who may change them, also while the cluster does not answer', async () => {
  givenApp()
  const organizations = [{ slug: 'tern', name: 'Tern', role: 'operator' }]
  answer('get', 'auth/session/', { ...session, user: { ...session.user, organizations } })
  renderAt(`${address}/variables`)
  expect(await screen.findByRole('button', { name: /Edit ?MODE/ })).toBeDisabled()
  expect(screen.getByText('Owners and members can change them.')).toBeInTheDocument()
  expect(await screen.findByText('prod-eu does not answer')).toBeInTheDocument()
  expect(await violations()).toEqual([])
})

test('a new variable needs a free name, and a secret is neither emptied nor made plain by accident', async () => {
  givenApp()
  const sent = answer('patch', 'services/s1/', problem('service.suspended', 'It is suspended', ''), 409)
  const { user } = renderAt(`${address}/variables`)
  const press = async (name: string | RegExp) => user.click(await screen.findByRole('button', { name }))
  await screen.findByText('fast')
  await press('Add a variable')
  await user.type(screen.getByLabelText('Name'), 'KEY')
  await press('Save')
  expect(screen.getByText('KEY is set already. Edit it in the table.')).toBeInTheDocument()
  await press('Cancel')
  await press(/Edit ?KEY/)
  await press('Save')
  expect(screen.getByText('Enter the value of the secret.')).toBeInTheDocument()
  await press('Cancel')
  await press('Paste a .env file')
  await user.type(screen.getByRole('textbox'), 'KEY=new{Enter}MODE=slow{Enter}EMPTY=')
  await user.click(screen.getByRole('checkbox'))
  await press('Save')
  expect(await screen.findByText('It is suspended')).toBeInTheDocument()
  expect(sent.map(({ body }) => body)).toEqual([{ values: { env: { MODE: 'slow' }, secrets: { KEY: 'new' } } }])
})

test('the overview of a model has the pending approval, the first snippet and the traffic', async () => {
  answerService({ ...service, has_model_versions: true, installed: true })
  answer('get', 'services/s1/connect/', {
    endpoints: [{ name: 'http', host: 'prices.svc', port: 8080, scope: 'inside' }],
    credential_keys: [],
    snippets: ['first', 'second'].map((id) => ({ id, title: id, text: `the ${id} request` })),
  })
  answer('get', 'services/s1/model-versions/', {
    traffic: [{ version: '3', weight: 100 }],
    results: [4, 3].map((number) => ({ id: `v${number}`, number, approvals: [], approvals_missing: number - 3 })),
  })
  renderAt(address)
  expect(await screen.findByText('Version 4 is waiting for approval.')).toBeInTheDocument()
  expect(screen.getByRole('link', { name: 'Review it' })).toHaveAttribute('href', `${address}/versions`)
  expect(screen.getByRole('region', { name: 'Example request' })).toHaveTextContent('the first request')
  expect(screen.getByRole('region', { name: 'Traffic' })).toHaveTextContent('Version 3')
})
