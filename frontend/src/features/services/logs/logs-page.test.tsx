import { screen, waitFor, within } from '@testing-library/react'
import { HttpResponse, http } from 'msw'
import type { LogContainer, LogLine } from '../../../api/types'
import { violations } from '../../../test/axe'
import { renderAt } from '../../../test/render'
import { answer, problem, server } from '../../../test/server'
import { service } from '../../../test/service'
import { logTexts } from './rules/texts'

const address = '/o/tern/services/s1/logs'
const container = (pod: string, more: Partial<LogContainer> = {}): LogContainer => ({
  pod,
  container: 'db',
  state: 'running',
  reason: '',
  restarts: 0,
  failing: false,
  has_previous: false,
  message: '',
  ...more,
})
const line = (text: string, second: number, pod = 'orders-0'): LogLine => ({
  time: `2026-12-23T15:40:0${second}.000000000Z`,
  pod,
  container: 'db',
  level: text.startsWith('ERROR') ? 'error' : '',
  text,
})
const event = (name: string, data: unknown, id = ''): string =>
  `${id && `id: ${id}\n`}event: ${name}\ndata: ${JSON.stringify(data)}\n\n`
const lines = (id: string, ...written: LogLine[]): string =>
  event('lines', { lines: written, skipped: 0, gaps: [] }, id)

/** Responds to each stream request with the next text and keeps the last stream open; returns the requests. */
function given(...texts: string[]): { url: URL; after: string | null }[] {
  const asked: { url: URL; after: string | null }[] = []
  answer('get', 'clusters/c1/', { id: 'c1', name: 'prod-eu', log_link: '' })
  answer('get', 'services/s1/', service)
  answer('get', 'services/s1/procedures/', { results: [] })
  answer('get', 'services/s1/pages/', { results: [], refusal: '' })
  answer('get', 'services/s1/connect/', { endpoints: [], credential_keys: [], snippets: [], domain: null })
  server.use(
    http.get('*/api/v1/services/s1/logs/', ({ request }) => {
      asked.push({ url: new URL(request.url), after: request.headers.get('Last-Event-ID') })
      const text = texts[Math.min(asked.length, texts.length) - 1] ?? ''
      const isLast = asked.length >= texts.length
      const body = new ReadableStream({
        start: (stream) => {
          stream.enqueue(new TextEncoder().encode(text))
          if (!isLast) stream.close()
        },
      })
      return new HttpResponse(body, { headers: { 'Content-Type': 'text/event-stream' } })
    }),
  )
  return asked
}

beforeEach(() => {
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(400)
  vi.spyOn(HTMLElement.prototype, 'offsetHeight', 'get').mockReturnValue(20)
})
afterEach(() => vi.restoreAllMocks())

const log = () => screen.findByRole('log', { name: 'Log lines' })

test('lines of several pods are shown as plain text with their pod, and resume after a disconnect', async () => {
  const asked = given(
    event('containers', { containers: [container('orders-0'), container('orders-1')] }) +
      lines('a', line('<b>first</b>', 1), line('second', 2, 'orders-1')),
    lines('b', line('third', 3)),
  )
  renderAt(address)
  const shown = await log()
  expect(await within(shown).findByText('third')).toBeInTheDocument()
  expect(within(shown).getByText('<b>first</b>')).toBeInTheDocument()
  expect(
    within(shown)
      .getAllByTitle(/^orders-\d\/db$/)
      .map((name) => name.textContent),
  ).toEqual(['orders-0', 'orders-1', 'orders-0'])
  expect(asked.map((each) => each.after)).toEqual([null, 'a'])
  expect(await violations()).toEqual([])
})

test('the log store of the cluster is linked, for the container that is shown', async () => {
  given(event('containers', { containers: [container('orders-0')] }) + lines('a', line('first', 1)))
  const template = 'https://logs.example/?ns={namespace}&pod={pod}'
  answer('get', 'clusters/c1/', { id: 'c1', name: 'prod-eu', log_link: template })
  renderAt(address)
  await log()
  const addresses = () => screen.getAllByRole('link').map((link) => link.getAttribute('href'))
  await waitFor(() => expect(addresses()).toContain(`https://logs.example/?ns=${service.namespace}&pod=orders-0`))
})

test('a search highlights and counts its lines; the matches-only filter is sent to the API', async () => {
  const asked = given(
    event('containers', { containers: [container('orders-0')] }) +
      lines('a', line('ERROR disk full', 1), line('fine', 2), line('no error', 3)),
  )
  const { user } = renderAt(address)
  await log()
  await user.type(screen.getByRole('searchbox', { name: 'Search the log' }), 'error')
  expect(await screen.findByText('2 matches')).toBeInTheDocument()
  expect((await log()).querySelectorAll('mark')).toHaveLength(2)
  await user.keyboard('{Enter}')
  expect(await screen.findByText('2 of 2 matches')).toBeInTheDocument()
  await user.click(screen.getByRole('button', { name: 'Only matches' }))
  await waitFor(() => expect(asked.at(-1)?.url.searchParams.get('q')).toBe('error'))
})

test('the container that fails is shown first, and all on request', async () => {
  const failing = container('orders-1', { failing: true, state: 'waiting', reason: 'CrashLoopBackOff' })
  const start = event('containers', { containers: [failing, container('orders-0')] })
  const asked = given(start + lines('a', line('ERROR no disk', 1, 'orders-1')))
  const { user, search } = renderAt(address)
  await waitFor(() => expect(asked.at(-1)?.url.searchParams.getAll('pod')).toEqual(['orders-1']))
  expect(await screen.findByText('ERROR no disk')).toBeInTheDocument()
  expect(search()).toEqual({ pod: 'orders-1', container: 'db' })
  await user.click(await screen.findByRole('button', { name: 'Show all containers' }))
  await waitFor(() => expect(asked.at(-1)?.url.searchParams.getAll('pod')).toEqual([]))
})

test('a linked line is loaded with the lines just before it, and highlighted', async () => {
  const asked = given(
    event('containers', { containers: [container('orders-0')] }) + lines('a', line('before', 1), line('linked', 2)),
  )
  renderAt(`${address}?at=2026-12-23T15:40:02.000000000Z`)
  expect((await screen.findByText('linked')).closest('[data-linked]')).not.toBeNull()
  expect(asked[0]?.url.searchParams.get('since')).toBe('2026-12-23T15:39:02Z')
  expect(screen.getByRole('button', { name: logTexts.toNewest })).toBeInTheDocument()
})

test.each([
  ['no container', [], logTexts.nothingStarted],
  ['one that waits', [container('orders-0', { state: 'waiting', message: 'Not started yet.' })], logTexts.notStarted],
  ['one that is silent', [container('orders-0')], logTexts.noLines],
])('an empty log of %s says so', async (_, containers, title) => {
  given(event('containers', { containers }))
  renderAt(address)
  expect(await screen.findByRole('heading', { name: title })).toBeInTheDocument()
})

test('a refusal shows its reason and offers a retry', async () => {
  given()
  server.use(
    http.get('*/api/v1/services/s1/logs/', () =>
      HttpResponse.json(problem('too_many_requests', 'Too many open logs', 'Close one.'), { status: 429 }),
    ),
  )
  const { user } = renderAt(address)
  expect(await screen.findByRole('heading', { name: 'Too many open logs' })).toBeInTheDocument()
  given(event('containers', { containers: [container('orders-0')] }) + lines('a', line('back', 1)))
  await user.click(screen.getByRole('button', { name: 'Retry' }))
  expect(await screen.findByText('back')).toBeInTheDocument()
})

test('an unreachable cluster is reported, and its lines stay', async () => {
  const away = {
    code: 'cluster.unreachable',
    title: 'The cluster cannot be reached',
    detail: 'No answer.',
    status: 502,
  }
  given(
    event('containers', { containers: [container('orders-0')] }) +
      lines('a', line('still here', 1)) +
      event('problem', away),
  )
  renderAt(address)
  expect(await screen.findByText('still here')).toBeInTheDocument()
  expect(await screen.findByText('The cluster cannot be reached.')).toBeInTheDocument()
  expect(screen.getByText(logTexts.notLive)).toBeInTheDocument()
})
