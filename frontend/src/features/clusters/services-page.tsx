/** The Services tab of a cluster. */
import { useInfiniteQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { ServiceHealthTable } from '../../components/service-health-table'
import { Empty, QueryView, ShowMore } from '../../components/states'
import { servicesQuery } from '../../lib/services'
import { useCluster } from './use-cluster'

export function ServicesPage(): ReactElement {
  const { org, cluster } = useCluster()
  const query = useInfiniteQuery(servicesQuery(org, { cluster: cluster.name }))
  return (
    <QueryView
      query={query}
      what="services"
      isEmpty={({ pages }) => !pages[0]?.results.length}
      empty={
        <section className="card">
          <Empty title="No services here yet">Services you install on this cluster are listed here.</Empty>
        </section>
      }
    >
      {({ pages }) => (
        <section className="card" aria-labelledby="services-here">
          <header>
            <h2 id="services-here">Services here</h2>
            <Link className="end small" to="/o/$org/services" params={{ org }} search={{ cluster: cluster.name }}>
              Filter and select
            </Link>
          </header>
          <ServiceHealthTable org={org} services={pages.flatMap((page) => page.results)} last="plan" />
          <ShowMore query={query} />
        </section>
      )}
    </QueryView>
  )
}
