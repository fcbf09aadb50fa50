/** A service's port-forwarding options; for users who may see its credentials. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const forwardingQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'forwarding'],
    queryFn: ({ signal }) => api.get('/services/{id}/forward/', { path: { id: service }, signal }),
  })
