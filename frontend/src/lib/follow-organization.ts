/** Keeps lists and pages in sync with the organization's event stream: only what changed is refetched. */
import { type Query, type QueryClient, useQueryClient } from '@tanstack/react-query'
import { useEffect, useMemo } from 'react'
import { apiUrl } from '../api/client'
import { allChanged, type Changes, isStaleQuery, readChanges } from './changes'
import { isBeingRemoved } from './removals'
import { type LineState, useEventStream } from './sse'

/** Changes within this many milliseconds are batched into one refetch. */
const gather = 30
/** The minimum interval between refetches of one query in a busy organization. */
const apart = 2_000
/** After a quiet period, this many refetches skip that interval: a crash causes several changes within a second. */
const burst = 3
/**
 * The polling interval for changes without an event, such as health that is no longer watched; while disconnected,
 * polling covers everything.
 */
const slow = 60_000
const disconnectedPollMs = 15_000

export interface Reader {
  /** Schedules a refetch of the queries that these changes made stale. */
  take: (changes: Changes) => void
  stop: () => void
}

/** The detail query of a service, stack or other resource, which includes its health. */
const isDetailQuery = ({ queryKey }: Query) => queryKey.length === 2
/** Subresources and lists wait at most this long for the detail query: concurrent requests slow each other down. */
const headStart = 300
/** A request in flight for longer than this is cancelled and replaced. */
const requestTimeoutMs = 3_000

/**
 * Refetches each query that a change made stale. A constantly changing query delays no other. An in-flight request is
 * not cancelled for a newer one, which follows when it completes.
 */
export function createReader(queryClient: QueryClient, org: string): Reader {
  const cache = queryClient.getQueryCache()
  /** When each query became stale. */
  const waiting = new Map<string, number>()
  /** When each query's burst allowance is fully restored. */
  const restedAt = new Map<string, number>()
  let timer: ReturnType<typeof setTimeout> | undefined
  let timerAt = 0
  const left = (hash: string) => (restedAt.get(hash) ?? 0) - (burst - 1) * apart - Date.now()
  const later = () => {
    if (waiting.size === 0) return
    const delay = Math.max(gather, Math.min(...[...waiting.keys()].map(left)))
    if (timer !== undefined && timerAt <= Date.now() + delay) return
    clearTimeout(timer)
    timerAt = Date.now() + delay
    timer = setTimeout(read, delay)
  }
  const read = async () => {
    timer = undefined
    const isUnderWay = (hash: string) =>
      cache.get(hash)?.state.fetchStatus === 'fetching' && Date.now() - (waiting.get(hash) ?? 0) < requestTimeoutMs
    const due = new Set([...waiting.keys()].filter((hash) => left(hash) <= 0 && !isUnderWay(hash)))
    for (const hash of due) {
      waiting.delete(hash)
      restedAt.set(hash, Math.max(restedAt.get(hash) ?? 0, Date.now()) + apart)
    }
    later()
    const isDue = (query: Query) => due.has(query.queryHash) && !isBeingRemoved(queryClient, query.queryKey)
    const again = (things: boolean) =>
      queryClient.invalidateQueries({ predicate: (query) => isDue(query) && isDetailQuery(query) === things })
    await Promise.race([again(true), new Promise((resolve) => setTimeout(resolve, headStart))])
    await again(false)
  }
  return {
    take: (changes) => {
      const old = cache.findAll({ predicate: ({ queryKey }) => isStaleQuery(queryKey, org, changes) })
      for (const { queryHash } of old) waiting.set(queryHash, waiting.get(queryHash) ?? Date.now())
      later()
    },
    stop: () => {
      clearTimeout(timer)
      timer = undefined
    },
  }
}

/** Keeps an organization's displayed data up to date; returns whether the stream is connected. */
export function useFollowOrganization(org: string): LineState {
  const queryClient = useQueryClient()
  const reader = useMemo(() => createReader(queryClient, org), [queryClient, org])
  useEffect(() => () => reader.stop(), [reader])
  const line = useEventStream(apiUrl('/organizations/{org}/events/', { path: { org } }), {
    enabled: org !== '',
    endsWith: '',
    onEvent: ({ event, data }) => {
      if (event === 'changed') reader.take(readChanges(data))
    },
  })
  useEffect(() => {
    const timer = setInterval(
      () => {
        if (!document.hidden) reader.take(allChanged)
      },
      line === 'lost' ? disconnectedPollMs : slow,
    )
    return () => clearInterval(timer)
  }, [reader, line])
  return line
}
