/** The cert-manager issuers available to a service, read from its cluster. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const issuersQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'issuers'],
    queryFn: ({ signal }) => api.get('/services/{id}/issuers/', { path: { id: service }, signal }),
    retry: false,
  })
