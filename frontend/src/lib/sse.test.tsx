import { act, render, screen, waitFor } from '@testing-library/react'
import { http } from 'msw'
import { expect, test, vi } from 'vitest'
import { server } from '../test/server'
import { type ServerEvent, useEventStream } from './sse'

function Listener({ seen }: { seen: ServerEvent[] }) {
  const state = useEventStream('/api/v1/operations/o1/events/', { onEvent: (event) => seen.push(event) })
  return <p>{state}</p>
}
const stream = (text: string) => new Response(text, { headers: { 'Content-Type': 'text/event-stream' } })

test('a dropped stream resumes after the last ID, even one without an event, and ends when done', async () => {
  const asked: (string | null)[] = []
  server.use(
    http.get('*/api/v1/operations/o1/events/', ({ request }) => {
      asked.push(request.headers.get('Last-Event-ID'))
      return asked.length === 1
        ? stream('id: 4\nevent: step\ndata: {}\n\nid: 5\n\n')
        : stream('id: 6\nevent: done\ndata: {}\n\n')
    }),
  )
  const seen: ServerEvent[] = []
  render(<Listener seen={seen} />)
  expect(await screen.findByText('ended')).toBeInTheDocument()
  await waitFor(() => expect(seen.map((event) => event.id)).toEqual(['4', '6']))
  expect(asked).toEqual([null, '5'])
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
