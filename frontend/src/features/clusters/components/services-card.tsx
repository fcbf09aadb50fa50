/** The health of a cluster's services: how many have each verdict, and the worst ones. */
import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Cluster } from '../../../api/types'
import { HealthTally } from '../../../components/health-tally'
import { ServiceHealthTable } from '../../../components/service-health-table'
import { QueryView, Skeleton } from '../../../components/states'
import { servicesQuery, totalsQuery } from '../../../lib/services'

const mostShown = 5

export function ServicesCard({ cluster, org }: { cluster: Cluster; org: string }): ReactElement {
  const query = useInfiniteQuery(servicesQuery(org, { cluster: cluster.name }))
  const counts = useQuery(totalsQuery(org)).data?.clusters.find(({ id }) => id === cluster.id)?.counts
  return (
    <section className="card" aria-labelledby="services-health">
      <header>
        <h2 id="services-health">Health of its services</h2>
        <Link className="end small" to="/o/$org/clusters/$id/services" params={{ org, id: cluster.id }}>
          Show all
        </Link>
      </header>
      <QueryView
        query={query}
        what="the services"
        skeleton={
          <div className="pad">
            <Skeleton width="50%" />
          </div>
        }
        isEmpty={({ pages }) => !pages[0]?.results.length}
        empty={<p className="pad dim">No service runs here yet.</p>}
      >
        {({ pages }) => {
          const unwell = (pages[0]?.results ?? []).filter(({ health }) =>
            ['failed', 'degraded', 'unknown'].includes(health.verdict),
          )
          return (
            <>
              <div className="pad stack">
                {cluster.reachability.reachable === false && (
                  <p className="small dim">The cluster is unreachable, so this may be out of date.</p>
                )}
                <HealthTally counts={counts ?? {}} />
              </div>
              {unwell.length > 0 && <ServiceHealthTable org={org} services={unwell.slice(0, mostShown)} last="plan" />}
            </>
          )
        }}
      </QueryView>
    </section>
  )
}
