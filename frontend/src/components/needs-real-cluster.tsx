/** Says what a practice cluster cannot do, and links to connecting a real one. */
import { Link } from '@tanstack/react-router'
import type { ReactElement, ReactNode } from 'react'
import { useLimit } from '../lib/limit'
import { useOrg } from '../lib/session'

export function NeedsRealCluster({ className, children }: { className: string; children: ReactNode }): ReactElement {
  const org = useOrg()
  const isLimited = Boolean(useLimit())
  return (
    <div className={className}>
      <p>
        {children}{' '}
        {!isLimited && (
          <Link to="/o/$org/clusters/new" params={{ org }}>
            Connect a real cluster
          </Link>
        )}
      </p>
    </div>
  )
}

/** A URL on a practice cluster. It is no link, because nothing answers there. */
export function SimulatedUrl({ url }: { url: string }): ReactElement {
  return (
    <span className="break">
      {url} <span className="tag">simulated</span>
    </span>
  )
}
