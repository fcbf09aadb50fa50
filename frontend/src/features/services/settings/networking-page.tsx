/** Networking of a service: its addresses, its domain, and whether it is reachable from outside the cluster. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { ButtonLink } from '../../../components/button'
import { QueryView } from '../../../components/states'
import { useMayChange } from '../../../lib/session'
import { connectionQuery } from '../api/get-connection'
import { publicAccessQuery } from '../api/public-access'
import { AddressesCard } from '../components/addresses'
import { useService } from '../use-service'
import { PublicCard } from './public-card'

export function NetworkingPage(): ReactElement {
  const { service, org } = useService()
  const query = useQuery(connectionQuery(service.id))
  const access = useQuery(publicAccessQuery(service.id)).data
  const mayChange = useMayChange()
  return (
    <QueryView query={query} what="the addresses">
      {(connection) => (
        <>
          <AddressesCard connection={connection} />
          {access?.is_offered && <PublicCard access={access} />}
          {connection.endpoints.length > 0 && access?.is_offered === false && (
            <section className="note">
              <p className="grow">
                {connection.endpoints.some(({ scope }) => scope === 'outside')
                  ? `It has an address outside ${service.cluster.name}.`
                  : `It has no address outside ${service.cluster.name}.`}
              </p>
              {mayChange && (
                <ButtonLink
                  small
                  to="/o/$org/services/$id/settings/configuration"
                  params={{ org, id: service.id }}
                  search={{ do: 'change' }}
                >
                  Change the configuration
                </ButtonLink>
              )}
            </section>
          )}
        </>
      )}
    </QueryView>
  )
}
