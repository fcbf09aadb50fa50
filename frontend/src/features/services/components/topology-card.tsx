/** A service's pods by component, with node and zone; each links to its logs. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Service } from '../../../api/types'
import { VerdictIcon } from '../../../components/icon'
import { MiddleEllipsis } from '../../../components/middle-ellipsis'
import { QueryView, Skeleton } from '../../../components/states'
import { TimeAgo } from '../../../components/time'
import { sizeText } from '../../../lib/format'
import { nodesQuery } from '../api/get-nodes'
import { objectsQuery } from '../api/get-objects'
import { nodeText } from '../rules/nodes'
import { groups, spreadText } from '../rules/topology'

export function TopologyCard({ service, org }: { service: Service; org: string }): ReactElement {
  const query = useQuery(objectsQuery(service.id))
  const { data: nodes } = useQuery({ ...nodesQuery(service.id), enabled: service.state === 'present' })
  const podTexts = new Map(nodes?.results.map((node) => [node.name, nodeText(node)]))
  return (
    <section className="card" aria-labelledby="pods">
      <header>
        <h2 id="pods">Pods</h2>
        {query.data && <span className="faint small">{spreadText(query.data)}</span>}
        {query.data?.observed_at && (
          <span className="end faint small">
            seen <TimeAgo at={query.data.observed_at} />
          </span>
        )}
      </header>
      <div className="pad topo">
        <QueryView
          query={query}
          what="the workloads"
          skeleton={
            <>
              <Skeleton width="30%" />
              <Skeleton height="3.5rem" />
            </>
          }
          isEmpty={(objects) => objects.workloads.length === 0}
          empty={<p className="dim">Nothing is running. Pods appear here when the cluster has started them.</p>}
        >
          {(objects) =>
            groups(objects).map((group) => (
              <div className="grp" key={group.key}>
                <h3>
                  {group.title} <span>{group.verdict !== 'healthy' && group.reason ? group.reason : group.count}</span>
                </h3>
                <div className="pods">
                  {group.pods.map((pod) => (
                    <Link
                      to="/o/$org/services/$id/logs"
                      params={{ org, id: service.id }}
                      search={{ pod: pod.name }}
                      className={`pod${pod.verdict === 'failed' ? ' loud' : ''}`}
                      key={pod.name}
                      title={`Logs of ${pod.name}: ${pod.detail}`}
                    >
                      <b>
                        <VerdictIcon verdict={pod.verdict} label={pod.word} />
                        <MiddleEllipsis text={pod.name} />
                      </b>
                      {podTexts.get(pod.name) && <small className="break">{podTexts.get(pod.name)}</small>}
                      <small>{pod.detail}</small>
                    </Link>
                  ))}
                </div>
              </div>
            ))
          }
        </QueryView>
        {query.data && query.data.claims.length > 0 && (
          <div className="grp">
            <h3>Volumes</h3>
            <dl className="kv">
              {query.data.claims.map((claim) => [
                <dt key={`${claim.name}-t`} className="break">
                  {claim.name}
                </dt>,
                <dd key={`${claim.name}-d`} className="num">
                  {sizeText(claim.size)}, {claim.storage_class || 'default class'}, {claim.phase.toLowerCase()}
                </dd>,
              ])}
            </dl>
          </div>
        )}
      </div>
    </section>
  )
}
