/** Lists of the services that a provider manages. */
import { useInfiniteQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { ManagedService } from '../../../api/types'
import { VerdictIcon } from '../../../components/icon'
import { QueryView, ShowMore, Skeleton } from '../../../components/states'
import { Verdict } from '../../../components/verdict'
import { useMayOperate } from '../../../lib/session'
import { managedServicesQuery } from '../api/managed'
import { supportTexts } from '../rules/texts'

const SHOWN_SERVICES = 10

/** A viewer may list the services, but not open them. */
function Lines({ provider, services }: { provider: string; services: ManagedService[] }): ReactElement {
  const mayOpen = useMayOperate()
  return (
    <ul className="bound">
      {services.map((service) => {
        const label = `${service.name} of ${service.organization_name}`
        return (
          <li key={service.id}>
            {mayOpen ? (
              <Link to="/p/$provider/managed/$grant" params={{ provider, grant: service.id }}>
                {label}
              </Link>
            ) : (
              <span>{label}</span>
            )}
            <span className="small dim">
              {service.package_title} {service.version}
            </span>
            <Verdict verdict={service.verdict} />
            {service.is_simulated && <span className="tag">simulated</span>}
            {service.is_on_customer_side && <span className="small dim">{service.cause}</span>}
          </li>
        )
      })}
    </ul>
  )
}

/** All of them, or those of one incident or customer. */
export function ManagedServices({
  provider,
  incident,
  customer,
}: {
  provider: string
  incident?: string
  customer?: string
}): ReactElement {
  const query = useInfiniteQuery(managedServicesQuery(provider, SHOWN_SERVICES, incident, customer))
  const empty = incident
    ? 'You no longer manage any of its services.'
    : 'None yet. You offer management on a package’s page.'
  return (
    <QueryView
      query={query}
      what="the services"
      skeleton={<Skeleton width="40%" height="1.75rem" />}
      isEmpty={(services) => services.length === 0}
      empty={<p className="dim">{empty}</p>}
    >
      {(services) => (
        <>
          <Lines provider={provider} services={services} />
          <ShowMore query={query} />
        </>
      )}
    </QueryView>
  )
}

/** One row for the services that only their customers can repair. */
export function CustomerSideRow({
  provider,
  services,
}: {
  provider: string
  services: ManagedService[]
}): ReactElement {
  return (
    <li className="act">
      <VerdictIcon verdict="unknown" />
      <div>
        <b>Waiting for the customer</b>
        <p className="small">{supportTexts.customerSide}</p>
        <Lines provider={provider} services={services.slice(0, SHOWN_SERVICES)} />
        {services.length > SHOWN_SERVICES && (
          <Link to="/p/$provider/support" params={{ provider }}>
            View more
          </Link>
        )}
      </div>
    </li>
  )
}
