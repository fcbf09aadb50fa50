/** Streams a service's logs, resuming after each disconnect without gaps or duplicates. */
import { useCallback, useEffect, useMemo, useReducer, useRef, useState } from 'react'
import { apiUrl, type Problem, type Query } from '../../../api/client'
import type { LogContainer, ProblemDetails } from '../../../api/types'
import { type LineState, type ServerEvent, useEventStream } from '../../../lib/sse'
import { LogBuffer } from './rules/buffer'
import { type LineBatch, readData } from './rules/messages'

interface StreamState {
  /** Whether the server has started streaming this log. */
  isOpen: boolean
  /** Why the cluster cannot be read right now, or why the stream ended. */
  problem: ProblemDetails | null
  /** Why the stream was rejected. */
  refusal: Problem | null
}

export interface LogStream extends StreamState {
  buffer: LogBuffer
  /** Null until the server has sent them. */
  containers: LogContainer[] | null
  line: LineState
  /** Resumes streaming after the buffer was full. */
  readOn: () => void
}

/** More than several screens of new lines count as a flood, which renders at most once per this many milliseconds. */
const flood = { lines: 400, apart: 750 }

/** Batches events into one render per frame; less often in a flood, as each render replaces every visible line. */
function useRedraw(): (newLines?: number) => void {
  const [, redraw] = useReducer((count: number) => count + 1, 0)
  const frame = useRef(0)
  const drawn = useRef({ at: -flood.apart, lines: 0, linesSince: 0 })
  useEffect(() => () => cancelAnimationFrame(frame.current), [])
  return useCallback((newLines = 0) => {
    drawn.current.linesSince += newLines
    const draw = () => {
      const now = performance.now()
      const { at, lines, linesSince } = drawn.current
      const waits = Math.max(lines, linesSince) > flood.lines && now - at < flood.apart
      frame.current = waits ? requestAnimationFrame(draw) : 0
      if (waits) return
      drawn.current = { at: now, lines: linesSince, linesSince: 0 }
      redraw()
    }
    frame.current ||= requestAnimationFrame(draw)
  }, [])
}

const initialState: StreamState = { isOpen: false, problem: null, refusal: null }

/** The state of one log; never carried over to another. */
function useStreamState(buffer: LogBuffer): [StreamState, (change: Partial<StreamState>) => void] {
  const [latest, setLatest] = useState({ buffer, news: initialState })
  const notify = (change: Partial<StreamState>) =>
    setLatest((before) => ({ buffer, news: { ...(before.buffer === buffer ? before.news : initialState), ...change } }))
  return [latest.buffer === buffer ? latest.news : initialState, notify]
}

/** While `isFollowing`, the oldest lines are dropped; otherwise the stream pauses when the buffer is full. */
export function useLogStream(
  service: string,
  query: Query<'/services/{id}/logs/'>,
  { isFollowing, search }: { isFollowing: boolean; search: string },
): LogStream {
  const url = apiUrl('/services/{id}/logs/', { path: { id: service }, query })
  const redraw = useRedraw()
  const [containers, setContainers] = useState<LogContainer[] | null>(null)
  const buffer = useMemo(() => new LogBuffer(url), [url])
  const [news, notify] = useStreamState(buffer)
  useMemo(() => buffer.search(search), [buffer, search])
  useMemo(() => {
    if (isFollowing) buffer.trim()
  }, [buffer, isFollowing])

  const onEvent = ({ event, data }: ServerEvent) => {
    if (event === 'lines') {
      const batch = readData<LineBatch>(data)
      if (batch) buffer.add(batch)
      if (isFollowing) buffer.trim()
      redraw(batch?.lines.length)
    } else if (event === 'containers') {
      setContainers(readData<{ containers: LogContainer[] }>(data)?.containers ?? [])
      notify({ isOpen: true, problem: null })
    } else if (event === 'problem') notify({ problem: readData<ProblemDetails>(data) })
  }
  const line = useEventStream(url, {
    enabled: isFollowing || !buffer.isFull,
    endsWith: 'end',
    onEvent,
    onReconnect: () => notify({ refusal: null }),
    onRefusal: (refusal) => {
      notify({ refusal })
      return refusal.status >= 400 && refusal.status < 500 && refusal.status !== 429
    },
  })
  const readOn = useCallback(() => {
    buffer.trim()
    redraw()
  }, [buffer, redraw])
  return { buffer, containers, ...news, line, readOn }
}
