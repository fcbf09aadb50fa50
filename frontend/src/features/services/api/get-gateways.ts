/** The Gateway API Gateways that can route a domain to a service, read from its cluster. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const gatewaysQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'gateways'],
    queryFn: ({ signal }) => api.get('/services/{id}/gateways/', { path: { id: service }, signal }),
    retry: false,
  })
