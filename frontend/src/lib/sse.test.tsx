import { act, render, screen, waitFor } from '@testing-library/react'
import { http } from 'msw'
import { expect, test, vi } from 'vitest'
import { server } from '../test/server'
import { createEventParser, type ServerEvent, useEventStream } from './sse'

test('events are split at blank lines, regardless of chunk boundaries', () => {
  const parse = createEventParser()
  expect(parse('id: 1\nevent: step\nda')).toEqual([])
  expect(parse('ta: {"a":1}\n')).toEqual([])
  expect(parse('\nid: 2\r\ndata: x\r\ndata: y\r\n\r\n: beat\n\n')).toEqual([
    { id: '1', event: 'step', data: '{"a":1}' },
    { id: '2', event: 'message', data: 'x\ny' },
  ])
})

function Listener({ seen }: { seen: ServerEvent[] }) {
  const state = useEventStream('/api/v1/operations/o1/events/', { onEvent: (event) => seen.push(event) })
  return <p>{state}</p>
}
const stream = (text: string) => new Response(text, { headers: { 'Content-Type': 'text/event-stream' } })

test('a dropped stream resumes after the last event, and ends when the operation is done', async () => {
  const asked: (string | null)[] = []
  server.use(
    http.get('*/api/v1/operations/o1/events/', ({ request }) => {
      asked.push(request.headers.get('Last-Event-ID'))
      return asked.length === 1
        ? stream('id: 4\nevent: step\ndata: {}\n\n')
        : stream('id: 5\nevent: done\ndata: {}\n\n')
    }),
  )
  const seen: ServerEvent[] = []
  render(<Listener seen={seen} />)
  expect(await screen.findByText('ended')).toBeInTheDocument()
  await waitFor(() => expect(seen.map((event) => event.id)).toEqual(['4', '5']))
  expect(asked).toEqual([null, '4'])
})

test('a burst of events arrives complete without blocking other tasks', async () => {
  const data = 'ü'.repeat(50_000)
  const events = Array.from({ length: 8 }, (_, id) => `id: ${id}\ndata: ${data}\n\n`)
  server.use(http.get('*/api/v1/operations/o1/events/', () => stream(`${events.join('')}event: done\ndata:\n\n`)))
  const seen: ServerEvent[] = []
  let seenByTask = 0
  seen.push = (event) => {
    if (seen.length === 0) setTimeout(() => (seenByTask = seen.length))
    return Array.prototype.push.call(seen, event)
  }
  render(<Listener seen={seen} />)
  expect(await screen.findByText('ended')).toBeInTheDocument()
  expect(seen.map((event) => event.data === data)).toEqual([...events.map(() => true), false])
  expect(seenByTask).toBeGreaterThan(0)
  expect(seenByTask).toBeLessThan(events.length)
})

test('a hidden page closes the stream before the next render, and reconnects when visible', async () => {
  const lines: AbortSignal[] = []
  server.use(
    http.get('*/api/v1/operations/o1/events/', ({ request }) => {
      lines.push(request.signal)
      const quiet = new ReadableStream({ start: (line) => line.enqueue(new TextEncoder().encode(': here\n\n')) })
      return new Response(quiet, { headers: { 'Content-Type': 'text/event-stream' } })
    }),
  )
  render(<Listener seen={[]} />)
  expect(await screen.findByText('live')).toBeInTheDocument()
  const visibility = vi.spyOn(document, 'visibilityState', 'get')
  act(() => {
    visibility.mockReturnValue('hidden')
    document.dispatchEvent(new Event('visibilitychange'))
    expect(lines[0]?.aborted).toBe(true)
    visibility.mockReturnValue('visible')
    document.dispatchEvent(new Event('visibilitychange'))
  })
  await waitFor(() => expect(lines).toHaveLength(2))
  visibility.mockRestore()
})
