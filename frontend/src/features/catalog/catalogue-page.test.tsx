import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { badges } from '../../components/badges'
import { violations } from '../../test/axe'
import { renderAt } from '../../test/render'
import { answer, type Call, listOf, problem } from '../../test/server'
import { catalogTexts } from './rules/texts'

const card = (name: string, title: string, category: string) => ({
  kind: 'package',
  members: [] as object[],
  name,
  title,
  summary: `${title} in a sentence.`,
  category,
  icon_url: '',
  version: '1.0.0',
  license: 'Apache-2.0',
  installs: 2,
  plans: ['small'],
  provider: { slug: 'anywhere', name: 'Anywhere' },
  badges: ['curated'],
  successor: '',
  publishers: 1,
})
const cards = [card('postgresql', 'PostgreSQL', 'databases'), card('kafka', 'Kafka', 'streaming')]
const facets = {
  badges: [{ name: 'signed', title: 'Signed', count: 1 }],
  categories: [
    { name: 'databases', title: 'Databases', count: 1 },
    { name: 'streaming', title: 'Messages and streams', count: 1 },
  ],
}
/** Answers the list, and the separate request for the bundled packages with `bundled`. */
function catalogue(list: (call: Call) => object, bundled: object[] = []): Call[] {
  const calls: Call[] = []
  answer('get', 'catalog/packages/', (call: Call) => {
    if (call.url.searchParams.get('badge') === 'curated') return { ...listOf(bundled), facets }
    calls.push(call)
    return list(call)
  })
  return calls
}
const portal = () =>
  catalogue(({ url }) => {
    const q = url.searchParams.get('q') ?? ''
    const category = url.searchParams.get('category')
    const found = cards.filter((each) => each.name.includes(q) && (!category || each.category === category))
    return { ...listOf(found), facets, did_you_mean: found.length ? null : 'kafka' }
  })

test('the search runs while typing and is kept in the URL', async () => {
  const calls = portal()
  const { user, search } = renderAt('/o/tern/catalogue')
  expect(await screen.findByRole('heading', { name: 'PostgreSQL' })).toBeInTheDocument()
  expect(await violations()).toEqual([])
  await user.type(screen.getByRole('searchbox', { name: 'Search the catalogue' }), 'kafka')
  await waitFor(() => expect(screen.queryByRole('heading', { name: 'PostgreSQL' })).not.toBeInTheDocument())
  expect(search()).toEqual({ q: 'kafka' })
  expect(calls.at(-1)?.url.searchParams.get('q')).toBe('kafka')
})

test('a card shows at most three badges and no caveats, and an untested one shows none', async () => {
  const caveats = ['Messages are not backed up.']
  const conformance = { plan: 'standard', plan_title: 'Standard', promises: ['Available', 'Restores'], caveats }
  const crowded = { ...card('odd', 'Odd', 'databases'), badges: ['verified', 'signed', 'deprecated'], conformance }
  catalogue(() => ({ ...listOf([{ ...cards[0], conformance }, cards[1], crowded]), facets }))
  renderAt('/o/tern/catalogue')
  const tested = await screen.findByRole('link', { name: /PostgreSQL/ })
  expect(tested).toHaveTextContent(/in a sentence.AvailableRestores$/)
  expect(screen.getByRole('link', { name: /Odd/ })).toHaveTextContent(/sentence.DeprecatedVerified providerSigned$/)
  expect(screen.getByRole('link', { name: /Kafka/ })).not.toHaveTextContent('Restores')
})

test('the cluster in the URL is carried over to the install link', async () => {
  const calls = portal()
  answer('get', 'catalog/packages/kafka/', {
    ...cards[1],
    plans: [],
    versions: [],
    readme_html: '',
    creates: [],
    scaling: [],
    management: {
      backups: 'none',
      failover: 'none',
      failover_plans: [],
      has_alert_rules: false,
      refused_plan_changes: {},
    },
    capabilities: [],
    requires: {},
    links: [],
    maintainer: '',
  })
  answer('post', 'organizations/tern/services/names/', {
    suggested: 'kafka-1',
    name: { available: true },
    namespace: { suggested: 'kafka-1', exists: false },
  })
  answer('post', 'organizations/tern/preflight/', { id: 'p1', state: 'succeeded', result: { clusters: [] } }, 202)
  const { user } = renderAt('/o/tern/catalogue?cluster=prod-eu')
  await user.click(await screen.findByRole('link', { name: /Kafka/ }))
  expect(await screen.findByRole('link', { name: 'Install Kafka on prod-eu' })).toHaveAttribute(
    'href',
    '/o/tern/catalogue/kafka/install?cluster=prod-eu',
  )
  expect(calls.every((call) => !call.url.searchParams.has('cluster'))).toBe(true)
})

test('a misspelled search suggests a correction', async () => {
  portal()
  const { user } = renderAt('/o/tern/catalogue?q=kafak')
  await user.click(await screen.findByRole('link', { name: 'Search for kafka' }))
  expect(await screen.findByRole('heading', { name: 'Kafka' })).toBeInTheDocument()
  expect(screen.getByRole('searchbox')).toHaveValue('kafka')
})

test('a category shows its packages only', async () => {
  portal()
  const { user } = renderAt('/o/tern/catalogue')
  await user.click(await screen.findByRole('link', { name: 'Databases 1' }))
  await waitFor(() => expect(screen.queryByRole('heading', { name: 'Kafka' })).not.toBeInTheDocument())
  expect(screen.getByRole('heading', { name: 'PostgreSQL' })).toBeInTheDocument()
})

test('an error says what happened', async () => {
  answer(
    'get',
    'catalog/packages/',
    problem('catalog.down', 'The catalogue cannot be read', 'Its files are missing.'),
    503,
  )
  renderAt('/o/tern/catalogue')
  expect(await screen.findByText('The catalogue cannot be read')).toBeInTheDocument()
})

test('a stack shows its number of services', async () => {
  const member = (name: string) => ({ name, title: name, package: name, icon_url: '' })
  const stack = {
    ...card('data-stack', 'Data stack', 'streaming'),
    kind: 'stack',
    members: [member('kafka'), member('spark')],
  }
  catalogue(() => ({ ...listOf([...cards, stack]), facets, did_you_mean: null }))
  renderAt('/o/tern/catalogue')
  const link = await screen.findByRole('link', { name: /Data stack/ })
  expect(link).toHaveTextContent('2 services')
  expect(screen.getByRole('link', { name: /PostgreSQL/ })).not.toHaveTextContent('services')
  expect(await violations()).toEqual([])
})

test('packages of one name are one card, which leads to their publishers', async () => {
  const mine = { ...card('postgresql', 'PostgreSQL', 'databases'), publishers: 2 }
  const theirs = { ...mine, provider: { slug: 'acme', name: 'Acme' }, badges: ['deprecated'], successor: 'postgresql' }
  const calls = catalogue(({ url }) => {
    const found = url.searchParams.get('name') ? [mine, theirs].map((each) => ({ ...each, publishers: null })) : [mine]
    return { ...listOf(found), facets, did_you_mean: null }
  })
  const { user, search } = renderAt('/o/tern/catalogue')
  const link = await screen.findByRole('link', { name: /PostgreSQL/ })
  expect(link).toHaveTextContent('2 providers')
  expect(calls.at(-1)?.url.searchParams.get('grouped')).toBe('true')
  expect(calls.at(-1)?.url.searchParams.has('sort')).toBe(false)
  await user.click(link)
  expect(await screen.findByRole('heading', { name: 'Providers of postgresql' })).toBeInTheDocument()
  expect(search()).toEqual({ name: 'postgresql' })
  const other = await screen.findByRole('link', { name: /Acme/ })
  expect(other).toHaveAttribute('href', '/o/tern/catalogue/acme%2Fpostgresql')
  expect(other).toHaveTextContent(badges.deprecated.label + catalogTexts.successor('postgresql'))
  expect(await violations()).toEqual([])
})

test('badges filter the list, and more is loaded on demand', async () => {
  const calls = catalogue(({ url }) => ({
    ...listOf(url.searchParams.get('cursor') ? cards.slice(1) : cards.slice(0, 1)),
    next: url.searchParams.get('cursor') ? null : 'http://localhost/api/v1/catalog/packages/?cursor=2&grouped=true',
    facets,
    did_you_mean: null,
  }))
  const { user } = renderAt('/o/tern/catalogue')
  await user.click(await screen.findByRole('button', { name: 'Show more' }))
  expect(await screen.findByRole('heading', { name: 'Kafka' })).toBeInTheDocument()
  expect(screen.getByRole('heading', { name: 'PostgreSQL' })).toBeInTheDocument()
  await user.click(screen.getByRole('link', { name: 'Signed 1' }))
  await waitFor(() => expect(calls.at(-1)?.url.searchParams.getAll('badge')).toEqual(['signed']))
})

test('cards are grouped by the categories of the filter, with only their name and summary', async () => {
  const more = [...[...cards].reverse(), card('mariadb', 'MariaDB', 'databases')]
  catalogue(() => ({ ...listOf(more), facets }))
  renderAt('/o/tern/catalogue')
  expect(await screen.findByRole('link', { name: /PostgreSQL/ })).toHaveTextContent(
    /^PostgreSQLPostgreSQL in a sentence.$/,
  )
  expect([...document.querySelectorAll('.categories :is(h2, h3)')].map((one) => one.textContent)).toEqual([
    'Databases',
    'PostgreSQL',
    'MariaDB',
    'Messages and streams',
    'Kafka',
  ])
})

test('the featured row has bundled packages in its own order, and goes during a search', async () => {
  const namesake = { ...card('spark', 'Not Spark', 'compute'), provider: { slug: 'acme', name: 'Acme' } }
  catalogue(() => ({ ...listOf(cards), facets }), [...cards, namesake, card('nats', 'NATS', 'streaming')])
  const { user } = renderAt('/o/tern/catalogue?cluster=lab')
  const row = await screen.findByRole('region', { name: 'Featured' })
  expect((await within(row).findAllByRole('link')).map((link) => link.getAttribute('href'))).toEqual([
    '/o/tern/catalogue/kafka?cluster=lab',
    '/o/tern/catalogue/postgresql?cluster=lab',
  ])
  await user.type(screen.getByRole('searchbox'), 'k')
  await waitFor(() => expect(row).not.toBeInTheDocument())
})

test('a badge that every package has is not offered as a filter', async () => {
  const all = { name: 'curated', title: 'Curated', count: 2 }
  catalogue(() => ({ ...listOf(cards), facets: { ...facets, badges: [all, ...facets.badges] } }))
  renderAt('/o/tern/catalogue')
  expect(await screen.findByRole('navigation', { name: 'Badges' })).toHaveTextContent(/^BadgesSigned 1$/)
})

test('the public catalogue has the featured row, also with packages beyond its first page', async () => {
  const shown = (name: string, title: string) => ({
    ...card(name, title, 'machine-learning'),
    provider: 'anywhere',
    reference: name,
  })
  answer('get', 'catalog/public/', ({ url }: Call) => {
    const wanted = url.searchParams.get('package')
    if (wanted) return listOf(wanted === 'anywhere/webapp' ? [shown('webapp', 'Web app')] : [])
    return { ...listOf([shown('kafka', 'Kafka')]), next: 'http://localhost/api/v1/catalog/public/?cursor=2' }
  })
  renderAt('/catalogue')
  const row = within(await screen.findByRole('region', { name: 'Featured' }))
  expect((await row.findAllByRole('link')).map((link) => link.getAttribute('href'))).toEqual([
    '/catalogue/anywhere/kafka',
    '/catalogue/anywhere/webapp',
  ])
  expect(screen.getByRole('region', { name: 'Machine learning' })).toHaveTextContent('Kafka')
})
