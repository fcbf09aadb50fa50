/** The four states of every view: loading, error, empty, ready. */

import type { UseInfiniteQueryResult, UseQueryResult } from '@tanstack/react-query'
import { type CSSProperties, type ReactElement, type ReactNode, useEffect, useState } from 'react'
import { useLastError } from '../lib/last-error'
import { useIsSlow } from '../lib/use-is-slow'
import { Button } from './button'
import { ProblemPanel } from './problem-panel'

/** A grey placeholder in the shape of the loading content. */
export function Skeleton({ width = '100%', height }: { width?: string; height?: string }): ReactElement {
  return <div className="skel" style={{ width, height } as CSSProperties} />
}

/** A card of grey lines. */
export function SkeletonCard({ lines = 4 }: { lines?: number }): ReactElement {
  return (
    <div className="card">
      <div className="pad stack">
        {Array.from({ length: lines }, (_, i) => (
          <Skeleton key={i} width={`${90 - ((i * 17) % 45)}%`} />
        ))}
      </div>
    </div>
  )
}

/** Shows its children after 200 ms; after 8 s names what is slow and offers to retry. */
export function Loading({
  what,
  onRetry,
  children,
}: {
  what: string
  onRetry?: () => void
  children: ReactNode
}): ReactElement {
  const [shown, setShown] = useState(false)
  const slow = useIsSlow(true)
  useEffect(() => {
    const timer = setTimeout(() => setShown(true), 200)
    return () => clearTimeout(timer)
  }, [])
  return (
    <div role="group" aria-busy="true" aria-label={`Loading ${what}`} className="stack loading" data-shown={shown}>
      {slow && (
        <div className="note" role="status">
          <p className="grow">Loading {what} is taking longer than usual.</p>
          {onRetry && (
            <Button small onClick={onRetry}>
              Retry
            </Button>
          )}
        </div>
      )}
      {children}
    </div>
  )
}

/** An empty state: what is missing, why, and one action. */
export function Empty({
  title,
  children,
  action,
}: {
  title: string
  children?: ReactNode
  action?: ReactNode
}): ReactElement {
  return (
    <div className="empty">
      <h2>{title}</h2>
      {children && <p className="dim">{children}</p>}
      {action && <div className="row">{action}</div>}
    </div>
  )
}

/** The foot of a card whose list has further pages. */
export function ShowMore({ query }: { query: UseInfiniteQueryResult }): ReactNode {
  return (
    query.hasNextPage && (
      <div className="pad">
        <Button busy={query.isFetchingNextPage} onClick={() => void query.fetchNextPage()}>
          Show more
        </Button>
      </div>
    )
  )
}

/**
 * Renders a query by state: loading, error, empty, ready. Cached data is shown even when a refetch fails.
 * `isEmpty` decides when `empty` is shown instead of the children.
 */
export function QueryView<T>({
  query,
  what,
  skeleton,
  isEmpty,
  empty,
  page,
  children,
}: {
  query: UseQueryResult<T>
  what: string
  skeleton?: ReactNode
  isEmpty?: (data: T) => boolean
  empty?: ReactNode
  /** The view is the whole page: an error replaces its heading. */
  page?: boolean
  children: (data: T) => ReactNode
}): ReactElement {
  const error = useLastError(query)
  if (query.data !== undefined) {
    if (isEmpty?.(query.data)) return <>{empty}</>
    return <>{children(query.data)}</>
  }
  if (error) return <ProblemPanel problem={error} page={page} onRetry={() => void query.refetch()} />
  return (
    <Loading what={what} onRetry={() => void query.refetch()}>
      {skeleton ?? <SkeletonCard />}
    </Loading>
  )
}
