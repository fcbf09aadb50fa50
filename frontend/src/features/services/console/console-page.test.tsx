import { screen, waitFor } from '@testing-library/react'
import { ws } from 'msw'
import { violations } from '../../../test/axe'
import { renderAt } from '../../../test/render'
import { answer, server } from '../../../test/server'
import { service } from '../../../test/service'
import { consoleTexts } from './rules/texts'

const address = '/o/tern/services/s1/console'
const places = [
  { pod: 'orders-0', container: 'db', running: false },
  { pod: 'orders-1', container: 'db', running: true },
]
const consoles = {
  results: [
    { name: 'psql', title: 'psql', summary: 'SQL on the primary.', places },
    { name: 'shell', title: 'Shell', summary: 'A shell in a container', places },
  ],
  refusal: '',
  idle_minutes: 15,
}

function given(answered: unknown = consoles): void {
  answer('get', 'services/s1/', service)
  answer('get', 'services/s1/procedures/', { results: [] })
  answer('get', 'services/s1/pages/', { results: [], refusal: '' })
  answer('get', 'services/s1/connect/', { endpoints: [], credential_keys: [], snippets: [], domain: null })
  answer('get', 'services/s1/consoles/', answered)
}

beforeEach(() => {
  vi.stubGlobal(
    'ResizeObserver',
    class {
      observe() {}
      disconnect() {}
    },
  )
})
afterEach(() => vi.unstubAllGlobals())

test('a console opens in a running container, warns, reports a disconnect, and reopens', async () => {
  given()
  const asked: URL[] = []
  const typed: string[] = []
  const portal = ws.link('ws://*/api/v1/services/s1/console/')
  let cut = () => {}
  server.use(
    portal.addEventListener('connection', ({ client }) => {
      asked.push(client.url)
      client.addEventListener('message', ({ data }) => typed.push(String(data)))
      client.send(JSON.stringify({ event: 'open', pod: 'orders-1', container: 'db' }))
      client.send(JSON.stringify({ event: 'closing', seconds: 60, why: 'idle' }))
      cut = () => client.close()
    }),
  )
  const { user } = renderAt(address)
  expect(await screen.findByLabelText('Container')).toHaveValue('orders-1/db')
  expect(await violations()).toEqual([])
  await user.click(screen.getByRole('button', { name: 'Open' }))
  expect(await screen.findByText(consoleTexts.connected('orders-1 / db'))).toBeInTheDocument()
  expect(asked[0]?.searchParams.get('console')).toBe('psql')
  await user.click(await screen.findByRole('button', { name: 'Keep it open' }))
  await waitFor(() => expect(typed).toContain('{"stay":true}'))
  cut()
  expect(await screen.findByText(consoleTexts.lost)).toBeInTheDocument()
  await user.click(screen.getByRole('button', { name: 'Connect again' }))
  await waitFor(() => expect(asked).toHaveLength(2))
})

test('an app without a running container offers a new pod, whose command is sent but not in a URL', async () => {
  given({ ...consoles, one_off: true, results: [{ name: 'shell', title: 'Shell', summary: '', places: [places[0]] }] })
  const sent: string[] = []
  server.use(
    ws.link('ws://*/api/v1/services/s1/console/').addEventListener('connection', ({ client }) => {
      client.addEventListener('message', ({ data }) => {
        sent.push(client.url.search, String(data))
        client.send(JSON.stringify({ event: 'starting' }))
        client.send(JSON.stringify({ event: 'open', pod: 'orders-run-1', container: 'web' }))
      })
    }),
  )
  const { user } = renderAt(address)
  await user.type(await screen.findByLabelText('Command'), 'ls|wc{Enter}')
  expect(await screen.findByText(consoleTexts.connected('orders-run-1 / web'))).toBeInTheDocument()
  expect(sent[0]).toMatch(/^\?one_off=true&cols=\d+&rows=\d+$/)
  expect(sent[1]).toBe('{"command":["sh","-c","ls|wc"]}')
})

test('a user who may not open consoles is told who can', async () => {
  given({ ...consoles, refusal: 'Only owners may.' })
  renderAt(address)
  expect(await screen.findByText('Only owners may.')).toBeInTheDocument()
  expect(screen.queryByRole('button', { name: 'Open' })).not.toBeInTheDocument()
})

test('a container that does not run cannot be chosen, and the page says so', async () => {
  given()
  renderAt(`${address}?pod=orders-0`)
  expect(await screen.findByText(consoleTexts.notRunning, { exact: false })).toBeInTheDocument()
  expect(screen.getByRole('button', { name: 'Open' })).toBeDisabled()
})
