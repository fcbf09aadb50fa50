/** Server-sent events over fetch, so that a dropped connection resumes with Last-Event-ID. */
import { createParser, type EventSourceMessage } from 'eventsource-parser'
import { useEffect, useReducer, useRef, useState } from 'react'
import { type Problem, toProblem } from '../api/client'

export type ServerEvent = EventSourceMessage

export type LineState = 'connecting' | 'live' | 'lost' | 'ended'

export interface EventStreamOptions {
  enabled?: boolean
  /** The event to resume after, such as the last one already shown. */
  lastEventId?: string | null
  /** Events of this name end the stream permanently. */
  endsWith?: string
  onEvent: (event: ServerEvent) => void
  /** Called after a reconnect: refetch once, then continue live. */
  onReconnect?: () => void
  /** Called when the server rejects the stream; return true to stop retrying. */
  onRefusal?: (problem: Problem) => boolean
}

const wait = (ms: number, signal: AbortSignal) =>
  new Promise<void>((resolve) => {
    const timer = setTimeout(resolve, ms)
    signal.addEventListener(
      'abort',
      () => {
        clearTimeout(timer)
        resolve()
      },
      { once: true },
    )
  })

/** The bytes to process before yielding, so that the browser can paint a frame. */
const turnLength = 128 * 1024

/** Yields the text of a stream. Pauses during bursts, since reading buffered data never lets the browser paint. */
async function* readInTurns(body: NonNullable<Response['body']>, signal: AbortSignal): AsyncGenerator<string> {
  const reader = body.getReader()
  const decoder = new TextDecoder()
  let handled = 0
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    for (let start = 0; start < part.value.length; start += turnLength) {
      const bytes = part.value.subarray(start, start + turnLength)
      yield decoder.decode(bytes, { stream: true })
      handled += bytes.length
      if (handled < turnLength) continue
      handled = 0
      await new Promise((resolve) => setTimeout(resolve))
      signal.throwIfAborted()
    }
  }
}

const isHidden = () => document.visibilityState === 'hidden'

/**
 * Listens to `url` while enabled; returns the connection state. `lost` is reported after 10 s without a connection. A
 * hidden page disconnects, since browsers allow only six connections per host across all tabs, and resumes when it is
 * visible again.
 */
export function useEventStream(url: string, options: EventStreamOptions): LineState {
  const { enabled = true, lastEventId = null, endsWith = 'done' } = options
  const [state, setState] = useState<LineState>('connecting')
  const latest = useRef(options)
  latest.current = options
  const place = useRef({ url, id: lastEventId })
  if (place.current.url !== url) place.current = { url, id: lastEventId }
  place.current.id ??= lastEventId
  const [turn, nextTurn] = useReducer((count: number) => count + 1, 0)

  // biome-ignore lint/correctness/useExhaustiveDependencies: a change of `turn` opens a new connection
  useEffect(() => {
    const abort = new AbortController()
    // Immediately, not on the next render: a page being left is frozen before that and would keep its connection.
    const change = () => {
      if (isHidden()) abort.abort()
      nextTurn()
    }
    document.addEventListener('visibilitychange', change)
    const stopListening = () => document.removeEventListener('visibilitychange', change)
    if (!enabled || isHidden()) return stopListening
    const reached = place.current
    let lostSince: number | null = null
    let lostTimer: ReturnType<typeof setTimeout> | undefined

    const markLost = () => {
      if (lostSince !== null) return
      lostSince = Date.now()
      lostTimer = setTimeout(() => setState('lost'), 10_000)
    }
    const markLive = () => {
      clearTimeout(lostTimer)
      if (lostSince !== null) latest.current.onReconnect?.()
      lostSince = null
      setState('live')
    }

    const run = async () => {
      for (let attempt = 0; !abort.signal.aborted; attempt += 1) {
        try {
          const headers: Record<string, string> = { Accept: 'text/event-stream' }
          if (reached.id) headers['Last-Event-ID'] = reached.id
          const response = await fetch(url, { headers, credentials: 'same-origin', signal: abort.signal })
          const refusal = response.ok ? null : toProblem(response.status, await response.json().catch(() => null))
          if (refusal && latest.current.onRefusal?.(refusal)) {
            setState('ended')
            return
          }
          if (!response.ok || !response.body) throw new Error(`status ${response.status}`)
          markLive()
          attempt = 0
          const parser = createParser({
            onId: (id) => {
              reached.id = id
            },
            onEvent: (event) => {
              if (abort.signal.aborted) return
              latest.current.onEvent(event)
              if (event.event !== endsWith) return
              setState('ended')
              abort.abort()
            },
          })
          for await (const text of readInTurns(response.body, abort.signal)) {
            parser.feed(text)
            if (abort.signal.aborted) return
          }
        } catch {
          if (abort.signal.aborted) return
        }
        markLost()
        await wait(Math.min(500 * 2 ** attempt, 8000), abort.signal)
      }
    }
    setState((now) => (now === 'live' ? now : 'connecting'))
    void run()
    return () => {
      clearTimeout(lostTimer)
      stopListening()
      abort.abort()
    }
  }, [url, enabled, endsWith, turn])

  return state
}
