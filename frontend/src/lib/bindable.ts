/** The services of a cluster that another one can be bound to, as seen from its namespace. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'
import type { Bindable } from '../api/types'

export const bindableQuery = (org: string, cluster: string | null, namespace: string) =>
  queryOptions({
    queryKey: ['bindable', org, cluster, namespace],
    queryFn: ({ signal }) =>
      api.get('/organizations/{org}/services/bindable/', {
        path: { org },
        query: { cluster: cluster ?? '', namespace, scope: 'cluster' },
        signal,
      }),
    enabled: cluster !== null && namespace !== '',
    staleTime: 15_000,
  })

/** True for a service in another namespace: its credentials are copied for the consumer. */
export const isInOtherNamespace = (each: Bindable): boolean =>
  each.namespace !== undefined && each.secret.endsWith(`.${each.namespace}`)

/** The option label: "orders-store, in shop-files"; the namespace is omitted if it equals the service name. */
export const bindableLabel = (each: Bindable): string =>
  isInOtherNamespace(each) && each.namespace !== each.service ? `${each.service}, in ${each.namespace}` : each.service
