/** What a model's overview shows below its endpoint: waiting sign-offs, a request to try, and the traffic. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Service } from '../../../api/types'
import { ButtonLink } from '../../../components/button'
import { CodeBlock } from '../../../components/code-block'
import { Meter } from '../../../components/meter'
import { QueryView, Skeleton } from '../../../components/states'
import { count } from '../../../lib/format'
import { connectionQuery } from '../api/get-connection'
import { modelVersionsQuery } from '../api/model-versions'
import { worksInside } from '../rules/connect'

type Props = { service: Service; org: string }

export function SignOffNotes({ service, org }: Props): ReactElement {
  const waiting = useQuery(modelVersionsQuery(service.id)).data?.results.filter((one) => one.approvals_missing > 0)
  return (
    <>
      {waiting?.map(({ id, number, approvals, approvals_missing: missing }) => (
        <section key={id} className="note v-suspended" role="status">
          <p className="grow">
            <b>Version {number} is waiting for approval.</b> It needs{' '}
            {count(missing, approvals.length > 0 ? 'more approval' : 'approval')}.
          </p>
          <ButtonLink small to="/o/$org/services/$id/versions" params={{ org, id: service.id }}>
            Review it
          </ButtonLink>
        </section>
      ))}
    </>
  )
}

export function RequestCard({ service, org }: Props): ReactElement {
  return (
    <section className="card" aria-labelledby="request">
      <header>
        <h2 id="request">Example request</h2>
        <Link className="end small" to="/o/$org/services/$id/connect" params={{ org, id: service.id }}>
          Login and more examples
        </Link>
      </header>
      <div className="pad stack" style={{ '--gap': 'var(--aw-2)' }}>
        <QueryView
          query={useQuery(connectionQuery(service.id))}
          what="the request"
          skeleton={<Skeleton height="5rem" />}
        >
          {({ snippets: [first], endpoints }) =>
            first && endpoints.length > 0 ? (
              <>
                <CodeBlock text={first.text} label={`${first.title} example`} />
                {worksInside(first, endpoints) && (
                  <p className="faint small">This address works only inside {service.cluster.name}.</p>
                )}
              </>
            ) : (
              <p className="dim">It appears when the service is up.</p>
            )
          }
        </QueryView>
      </div>
    </section>
  )
}

export function TrafficCard({ service }: Pick<Props, 'service'>): ReactElement {
  return (
    <section className="card" aria-labelledby="traffic">
      <header>
        <h2 id="traffic">Traffic</h2>
      </header>
      <div className="pad stack">
        <QueryView
          query={useQuery(modelVersionsQuery(service.id))}
          what="the traffic"
          skeleton={<Skeleton height="2.5rem" />}
          isEmpty={({ traffic }) => traffic.length === 0}
          empty={<p className="dim">No version is running, so requests get the status 503.</p>}
        >
          {({ traffic }) =>
            traffic.map(({ version, weight }) => (
              <Meter
                key={version}
                label={`Version ${version}`}
                text={`${weight} %`}
                part={weight}
                of={100}
                warnAt={Infinity}
              />
            ))
          }
        </QueryView>
      </div>
    </section>
  )
}
