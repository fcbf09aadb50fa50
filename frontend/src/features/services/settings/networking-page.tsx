/** Networking of a service: its addresses, its domain, and whether it is reachable from outside the cluster. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { ButtonLink } from '../../../components/button'
import { QueryView } from '../../../components/states'
import { useMayChange } from '../../../lib/session'
import { connectionQuery } from '../api/get-connection'
import { AddressesCard } from '../components/addresses'
import { useService } from '../use-service'

export function NetworkingPage(): ReactElement {
  const { service, org } = useService()
  const query = useQuery(connectionQuery(service.id))
  const mayChange = useMayChange()
  return (
    <QueryView query={query} what="the addresses">
      {(connection) => (
        <>
          <AddressesCard connection={connection} />
          {connection.endpoints.length > 0 && (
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
