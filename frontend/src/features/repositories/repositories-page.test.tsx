import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import type { Repository, RepositoryReport } from '../../api/types'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, listOf, problem, session } from '../../test/server'
import { draftOf, emptyForm, formOf, nameOf, newDraftOf, reportLines } from './rules/repository'
import { repositoryTexts } from './rules/texts'

const report: RepositoryReport = {
  packages: 12,
  versions: 80,
  added: 0,
  changed: 0,
  gone: 0,
  libraries: 1,
  refused: 1,
  refusals: [{ package: 'odd', version: '3.56', detail: 'Its version is not a semantic version.' }],
  kept: '',
}
const charts: Repository = {
  id: 'r1',
  name: 'charts',
  organization: 'tern',
  provider: 'charts',
  kind: 'http',
  url: 'https://charts.example.org',
  mirror: '',
  charts: [],
  everybody: false,
  signed_in: true,
  own_ca: false,
  secrets_version: 'v1',
  plain_http: false,
  auth_host: '',
  checks: '',
  state: 'ok',
  checked_at: '2026-11-21T14:00:00Z',
  refreshed_at: '2026-11-21T14:00:00Z',
  next_at: '2026-11-21T14:30:00Z',
  error: null,
  report,
}
const suggestion = {
  name: 'grafana',
  title: 'Grafana',
  url: 'https://grafana.github.io/helm-charts',
  summary: 'Grafana.',
  charts: [],
}
const operation = {
  id: 'o1',
  kind: 'refresh_repository',
  state: 'succeeded',
  steps: [],
  subject: { type: 'repository', id: 'r1', name: 'charts' },
  error: null,
  result: { ...report, added: 2 },
}
const portal = (rows: Repository[]) => {
  answer('get', 'organizations/tern/repositories/', listOf(rows))
  answer('get', 'repositories/suggestions/', [suggestion])
}

test('a well-known repository is added with one click', async () => {
  portal([])
  const calls = answer('post', 'organizations/tern/repositories/', operation, 202)
  const { user } = renderAt('/o/tern/settings/repositories')
  expect(await screen.findByText(repositoryTexts.empty)).toBeInTheDocument()
  const button = await screen.findByRole('button', { name: 'Add Grafana' })
  expect(await violations()).toEqual([])
  answer('get', 'organizations/tern/repositories/', listOf([{ ...charts, name: 'grafana', url: suggestion.url }]))
  await user.click(button)
  expect(await screen.findByText('12')).toBeInTheDocument()
  expect(calls[0]?.body).toEqual({ name: 'grafana', url: suggestion.url })
  expect(screen.queryByText(repositoryTexts.wellKnown)).not.toBeInTheDocument()
})

test('a refresh shows what it found, and what is not offered has its reason', async () => {
  portal([charts])
  answer('post', 'repositories/r1/refresh/', operation, 202)
  const { user } = renderAt('/o/tern/settings/repositories')
  await user.click(await screen.findByRole('button', { name: 'Refresh charts' }))
  const message = reportLines({ ...report, added: 2 }).join(', ')
  expect(message.match(/\d+/g)).toEqual(['12', '80', '2', '1'])
  expect(await screen.findByText(repositoryTexts.found(message), { exact: false })).toBeInTheDocument()
  await user.click(screen.getByText(repositoryTexts.notOffered(1)))
  expect(screen.getByText('Its version is not a semantic version.')).toBeInTheDocument()
  expect(await violations()).toEqual([])
})

test('a failed refresh shows the reason, and an index with many removals needs confirmation', async () => {
  const error = { code: 'repository.sign_in', title: 'The repository refuses the sign-in', detail: 'It answered 401.' }
  const kept: Repository = {
    ...charts,
    id: 'r2',
    name: 'broken',
    state: 'kept',
    report: { ...report, kept: '9 of 12' },
  }
  portal([{ ...charts, state: 'failing', error }, kept])
  const calls = answer('post', 'repositories/r2/refresh/', operation, 202)
  const { user } = renderAt('/o/tern/settings/repositories')
  expect(await screen.findByText('The repository refuses the sign-in')).toBeInTheDocument()
  await user.click(screen.getByRole('button', { name: 'Accept the new index of broken' }))
  await waitFor(() => expect(calls[0]?.body).toEqual({ accept_removals: true }))
})

test('the form needs an address only, and marks what the portal refuses', async () => {
  portal([charts])
  const refusal = problem('request.invalid', 'Some values are not right', 'No key.', { verification_key: ['No key.'] })
  const calls = answer('post', 'organizations/tern/repositories/', refusal, 400)
  const { user } = renderAt('/o/tern/settings/repositories')
  await user.click(await screen.findByRole('button', { name: 'Add a repository' }))
  const dialog = await screen.findByRole('dialog')
  await user.type(within(dialog).getByLabelText('Address'), 'https://charts.jetstack.io')
  await user.click(within(dialog).getByRole('button', { name: 'Add repository' }))
  expect(await within(dialog).findByText('No key.')).toBeVisible()
  expect(calls[0]?.body).toEqual({ url: 'https://charts.jetstack.io', name: 'jetstack' })
  expect(await violations(dialog)).toEqual([])
})

test('a member refreshes, an owner removes', async () => {
  const organizations = [{ slug: 'tern', name: 'Tern', role: 'member' }]
  answer('get', 'auth/session/', { ...session, user: { ...session.user, organizations } })
  portal([charts])
  renderAt('/o/tern/settings/repositories')
  expect(await screen.findByRole('button', { name: 'Refresh charts' })).toBeInTheDocument()
  expect(screen.queryByRole('button', { name: 'More for charts' })).not.toBeInTheDocument()
  expect(screen.queryByText(repositoryTexts.wellKnown)).not.toBeInTheDocument()
})

test('a name is derived from the URL', () => {
  const names = {
    'https://prometheus-community.github.io/helm-charts': 'prometheus-community',
    'https://charts.jetstack.io': 'jetstack',
    'oci://registry-1.docker.io/bitnamicharts/': 'bitnamicharts',
    'oci://localhost:5000/charts': 'charts',
    'http://127.0.0.1:8080': 'charts',
    '': '',
  }
  for (const [url, name] of Object.entries(names)) expect(nameOf(url)).toBe(name)
})

test('a stored password stays when the form is saved without one', () => {
  const draft = draftOf({ ...formOf(charts), mirror: 'https://m.example.org' }, charts, true)
  expect(draft).toEqual({
    url: charts.url,
    mirror: 'https://m.example.org',
    charts: [],
    auth_host: '',
    plain_http: false,
  })
  const oci = { ...emptyForm, url: 'oci://r.example.org/a', charts: 'web\ndb', everybody: true }
  expect(newDraftOf(oci, true)).toEqual({ name: 'a', url: oci.url, charts: ['web', 'db'], everybody: true })
})
