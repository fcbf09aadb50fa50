import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import type { Timeline, TimelineEntry } from '../../../api/types'
import { violations } from '../../../test/axe'
import { renderAt } from '../../../test/render'
import { answer, problem } from '../../../test/server'
import { service } from '../../../test/service'
import { timelineTexts } from './rules/texts'
import { kinds } from './rules/view'

const address = '/o/tern/services/s1/activity'
const minute = 60_000
const end = Math.floor(Date.now() / minute) * minute
const at = (minutes: number) => new Date(end - minutes * minute).toISOString()
const entry = (kind: TimelineEntry['kind'], minutes: number, title: string, more: Partial<TimelineEntry> = {}) => ({
  id: `${kind}:${minutes}`,
  kind,
  at: at(minutes),
  until: at(minutes),
  severity: 'info',
  verdict: null,
  title,
  detail: '',
  count: 1,
  objects: [],
  by: null,
  operation: null,
  alert: null,
  ...more,
})
const timeline = {
  from: at(60),
  to: at(0),
  entries: [
    entry('alert', 18, 'orders has failed', { severity: 'critical', until: null, alert: 'a1' }),
    entry('health', 20, 'It crashes.', { severity: 'critical', verdict: 'failed', until: null }),
    entry('event', 21, 'BackOff', { severity: 'warning', count: 12, objects: ['Pod orders-0'] }),
    entry('operation', 30, 'Upgrade to 2.0', { until: at(19), operation: 'o1', by: 'mira@tern.example' }),
  ],
  cut: [],
  kept_days: { health: 90, operation: 365, alert: 90, event: 90, restart: 90 },
  logs: null,
} as Timeline
const logs: Timeline = {
  ...timeline,
  entries: [entry('log', 20, '40 errors in the logs', { count: 40, severity: 'warning' })] as TimelineEntry[],
  logs: {
    state: 'ready',
    detail: 'The portal stores no logs.',
    step: 60,
    times: [end / 1000 - 120, end / 1000 - 60],
    lines: [null, 5],
    errors: [null, 1],
    known_from: end / 1000 - 60,
  },
}

beforeAll(async () => {
  await Promise.all([import('./activity-page'), import('../service-layout')])
}, 60_000)

const answerWith = (found: Timeline) =>
  answer('get', 'services/s1/timeline/', ({ url }: { url: URL }) => (url.searchParams.has('kind') ? logs : found))

beforeEach(() => {
  answer('get', 'services/s1/', service)
  answer('get', 'services/s1/procedures/', { results: [] })
  answer('get', 'services/s1/pages/', { results: [], refusal: '' })
  answer('get', 'services/s1/connect/', { endpoints: [], credential_keys: [], snippets: [], domain: null })
})

test('all entries are in one list, newest first, with links and a note on retention', async () => {
  answerWith(timeline)
  renderAt(address)
  const list = await screen.findByRole('region', { name: 'What happened' })
  await within(list).findByText('40 errors in the logs')
  const rows = within(list).getAllByRole('listitem')
  expect(rows.map((row) => row.textContent)).toEqual([
    expect.stringContaining('orders has failed'),
    expect.stringContaining('It crashes.'),
    expect.stringContaining('40 errors in the logs'),
    expect.stringContaining(`BackOff ${timelineTexts.times(12)}`),
    expect.stringContaining('Upgrade to 2.0'),
  ])
  expect(rows[4]).toHaveTextContent(`${timelineTexts.lasted('11 min')} · ${timelineTexts.by('mira@tern.example')}`)
  expect(within(list).getByRole('link', { name: 'Upgrade to 2.0' })).toHaveAttribute('href', '/o/tern/operations/o1')
  expect(
    screen.getByText(`${timelineTexts.kept('365 days', '90 days')} The portal stores no logs.`),
  ).toBeInTheDocument()
  expect(screen.getByText(timelineTexts.zone(Intl.DateTimeFormat().resolvedOptions().timeZone))).toBeInTheDocument()
  expect(await violations()).toEqual([])
})

test('a moment chosen by keyboard is in the URL, and links to logs, metrics and the operation', async () => {
  answerWith(timeline)
  const { user, search } = renderAt(address)
  const lanes = await screen.findByRole('slider', { name: 'Moment' })
  lanes.focus()
  await user.keyboard('{Home}')
  expect(lanes).toHaveAttribute('aria-valuetext', expect.stringContaining(`${kinds.operation}: Upgrade to 2.0`))
  await user.keyboard('{Enter}')
  const moment = await screen.findByRole('region', { name: /^At / })
  expect(search()).toMatchObject({ at: at(30).replace('.000', '') })
  expect(moment).toHaveTextContent('Upgrade to 2.0')
  expect(within(moment).getByRole('link', { name: 'Operation' })).toHaveAttribute('href', '/o/tern/operations/o1')
  expect(within(moment).getByRole('link', { name: 'Logs' })).toHaveAttribute(
    'href',
    expect.stringContaining('/logs?at='),
  )
  expect(within(moment).getByRole('link', { name: 'Metrics' })).toHaveAttribute(
    'href',
    expect.stringContaining('from='),
  )
  await user.keyboard('{Escape}')
  await waitFor(() => expect(search()).not.toHaveProperty('at'))
})

test('a link to a moment shows the time around it, and is copied with the visible span', async () => {
  const asked = answerWith(timeline)
  const { user } = renderAt(`${address}?at=${at(30)}`)
  const moment = await screen.findByRole('region', { name: /^At / })
  expect(asked[0]?.url.searchParams.get('from')).toBe(at(90).replace('.000', ''))
  await user.click(within(moment).getByRole('button', { name: 'Copy link' }))
  const copied = new URL(await navigator.clipboard.readText())
  expect(copied.pathname).toBe(address)
  expect([...copied.searchParams.keys()].sort()).toEqual(['at', 'from', 'to'])
})

test('dragging zooms, and a double click shows the whole range again', async () => {
  answerWith(timeline)
  const { search } = renderAt(`${address}?range=1h`)
  const lanes = await screen.findByRole('slider', { name: 'Moment' })
  vi.spyOn(lanes, 'clientWidth', 'get').mockReturnValue(600)
  const pointer = (name: string, clientX: number) =>
    fireEvent(lanes, Object.assign(new MouseEvent(name, { bubbles: true, clientX }), { pointerType: 'mouse' }))
  pointer('pointerdown', 100)
  pointer('pointermove', 300)
  pointer('pointerup', 300)
  await waitFor(() =>
    expect(search()).toEqual({ range: '1h', from: at(50).replace('.000', ''), to: at(30).replace('.000', '') }),
  )
  fireEvent.doubleClick(await screen.findByRole('slider', { name: 'Moment' }))
  await waitFor(() => expect(search()).toEqual({ range: '1h' }))
})

test('a custom span is refused when it ends before it begins', async () => {
  answerWith(timeline)
  const { user, search } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Custom range' }))
  fireEvent.change(await screen.findByLabelText('From'), { target: { value: '2026-01-02T10:00' } })
  fireEvent.change(screen.getByLabelText('To'), { target: { value: '2026-01-02T09:00' } })
  await user.click(screen.getByRole('button', { name: 'Show' }))
  expect(screen.getByRole('alert')).toHaveTextContent(timelineTexts.wrongOrder)
  fireEvent.change(screen.getByLabelText('To'), { target: { value: '2026-01-02T11:00' } })
  await user.click(screen.getByRole('button', { name: 'Show' }))
  await waitFor(() =>
    expect(search()).toMatchObject({ to: new Date('2026-01-02T11:00').toISOString().replace('.000', '') }),
  )
})

test('an empty range shows the empty state and names the truncated kinds', async () => {
  answerWith({ ...timeline, entries: [], cut: ['event'] })
  renderAt(`${address}?kind=event`)
  expect(await screen.findByText(timelineTexts.empty)).toBeInTheDocument()
  expect(screen.getByText(timelineTexts.cut(['cluster events']))).toBeInTheDocument()
})

test('an unreachable portal is reported', async () => {
  answer(
    'get',
    'services/s1/timeline/',
    problem('portal.fault', 'Anywhere could not finish this', 'Quote this ID when you report it: 7.'),
    500,
  )
  renderAt(address)
  expect(await screen.findByText('Anywhere could not finish this')).toBeInTheDocument()
})

test('an older service shows the last day', async () => {
  const calls = answerWith(timeline)
  answer('get', 'services/s1/', { ...service, created_at: new Date(Date.now() - 3 * 86_400_000).toISOString() })
  renderAt(address)
  await waitFor(() => expect(calls[0]?.url.searchParams.get('range')).toBe('24h'))
  expect(calls[0]?.url.searchParams.has('from')).toBe(false)
})

test('a new service shows the time since its install', async () => {
  const created = new Date(Date.now() - 4 * minute).toISOString()
  const calls = answerWith(timeline)
  answer('get', 'services/s1/', { ...service, created_at: created })
  const { user } = renderAt(address)
  expect(await screen.findByText(timelineTexts.notCounted, { exact: false })).toBeInTheDocument()
  const from = Date.parse(calls[0]?.url.searchParams.get('from') ?? '')
  expect(Date.parse(created) - from).toBeGreaterThan(0)
  expect(Date.parse(created) - from).toBeLessThan(minute)
  expect(calls[0]?.url.searchParams.has('to')).toBe(false)
  await user.click(screen.getByRole('button', { name: '24 h' }))
  await waitFor(() => expect(calls.at(-1)?.url.searchParams.get('range')).toBe('24h'))
})
