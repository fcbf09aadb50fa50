/** The most severe services, for an organization that has no project to show, and the projects that it could have. */
import { useInfiniteQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { ServiceHealthTable } from '../../../components/service-health-table'
import { QueryView } from '../../../components/states'
import { servicesQuery } from '../../../lib/services'
import { Offers } from '../../projects'

const MOST = 8
const MOST_OFFERS = 3

export function ServicesCard({ org }: { org: string }): ReactElement {
  return (
    <QueryView query={useInfiniteQuery(servicesQuery(org))} what="your services">
      {({ pages }) => (
        <>
          <section className="card" aria-labelledby="services-head">
            <header>
              <h2 id="services-head">Services</h2>
              <span className="faint small">most severe first</span>
              <Link className="end small" to="/o/$org/services" params={{ org }}>
                All services
              </Link>
            </header>
            <ServiceHealthTable org={org} services={pages[0]?.results.slice(0, MOST) ?? []} last="cluster" />
          </section>
          <Offers org={org} most={MOST_OFFERS} />
        </>
      )}
    </QueryView>
  )
}
