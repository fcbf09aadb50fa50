/** Lists and pages follow the event stream of the organization: what changed is read again, nothing else is. */
import { type Query, type QueryClient, useQueryClient } from '@tanstack/react-query'
import { useEffect, useMemo } from 'react'
import { apiUrl } from '../api/client'
import { allChanged, type Changes, isStaleQuery, readChanges } from './changes'
import { isBeingRemoved } from './removals'
import { type LineState, useEventStream } from './sse'

/** Changes that come within this many milliseconds are read once. */
const gather = 30
/** While much happens in an organization, the same answer is read again this often at most. */
const apart = 2_000
/** After a quiet time so many reads do not wait for that: a crash comes as several changes within a second. */
const burst = 3
/**
 * What no event tells, such as health nobody watches any more, is seen this late at most; without a line, everything.
 */
const slow = 60_000
const withoutLine = 15_000

export interface Reader {
  /** Reads again what these changes made old, soon. */
  take: (changes: Changes) => void
  stop: () => void
}

/** The document of a service, stack or other thing itself, which has its health. */
const isThing = ({ queryKey }: Query) => queryKey.length === 2
/** Its parts and the lists wait this long at most for it: requests that are sent together slow each other down. */
const headStart = 300
/** A request that is under way for longer is given up for a new one. */
const patience = 3_000

/**
 * Has each answer that a change made old read again. One that changes all the time delays no other. A request that is
 * under way is not given up for a newer one, which follows when it has ended.
 */
export function createReader(queryClient: QueryClient, org: string): Reader {
  const cache = queryClient.getQueryCache()
  /** Since when each answer is old. */
  const waiting = new Map<string, number>()
  /** When each answer will have its whole burst again. */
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
      cache.get(hash)?.state.fetchStatus === 'fetching' && Date.now() - (waiting.get(hash) ?? 0) < patience
    const due = new Set([...waiting.keys()].filter((hash) => left(hash) <= 0 && !isUnderWay(hash)))
    for (const hash of due) {
      waiting.delete(hash)
      restedAt.set(hash, Math.max(restedAt.get(hash) ?? 0, Date.now()) + apart)
    }
    later()
    const isDue = (query: Query) => due.has(query.queryHash) && !isBeingRemoved(queryClient, query.queryKey)
    const again = (things: boolean) =>
      queryClient.invalidateQueries({ predicate: (query) => isDue(query) && isThing(query) === things })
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

/** Keeps what is shown of an organization as it is; answers whether the line is live. */
export function useFollowOrganization(org: string): LineState {
  const queryClient = useQueryClient()
  const reader = useMemo(() => createReader(queryClient, org), [queryClient, org])
  useEffect(() => () => reader.stop(), [reader])
  const line = useEventStream(apiUrl(`organizations/${org}/events/`), {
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
      line === 'lost' ? withoutLine : slow,
    )
    return () => clearInterval(timer)
  }, [reader, line])
  return line
}
