/** The log of one build. It follows the end while the reader is there. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactElement, useRef } from 'react'
import type { Deployment } from '../../../api/types'
import { QueryView, SkeletonCard } from '../../../components/states'
import { buildLogQuery } from '../api/deployments'
import { useService } from '../use-service'

export function BuildLog({ deployment: { number, operation, image } }: { deployment: Deployment }): ReactElement {
  const { service, org } = useService()
  const query = useQuery(buildLogQuery(service.id, number))
  const isAtEnd = useRef(true)
  return (
    <section className="card" aria-labelledby="build-log">
      <header>
        <h2 id="build-log" tabIndex={-1}>
          Build log of deployment {number}
        </h2>
        {operation && (
          <Link className="small end" to="/o/$org/operations/$id" params={{ org, id: operation }}>
            View its operation
          </Link>
        )}
      </header>
      {image && <p className="pad small dim mono break">{image}</p>}
      <QueryView query={query} what="the log" skeleton={<SkeletonCard />}>
        {({ lines, is_complete }) => (
          <pre
            className="log log-box"
            role="log"
            aria-live="off"
            aria-labelledby="build-log"
            tabIndex={0}
            ref={(box) => {
              if (box && isAtEnd.current) box.scrollTop = box.scrollHeight
            }}
            onScroll={({ currentTarget: box }) => {
              isAtEnd.current = box.scrollHeight - box.scrollTop - box.clientHeight < 24
            }}
          >
            {lines.join('\n') || (is_complete ? 'This build has no log.' : 'Waiting for the build to start…')}
          </pre>
        )}
      </QueryView>
    </section>
  )
}
