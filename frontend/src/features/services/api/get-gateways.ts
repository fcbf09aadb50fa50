/** The Gateway API Gateways that can route a domain to a service, read from its cluster. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Gateways } from '../../../api/types'

export const gatewaysQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'gateways'],
    queryFn: ({ signal }) => api.get<Gateways>(`services/${service}/gateways/`, { signal }),
    retry: false,
  })
