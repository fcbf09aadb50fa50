/** The consoles of a service, and the containers in which each may run. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const consolesQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'consoles'],
    queryFn: ({ signal }) => api.get('/services/{id}/consoles/', { path: { id: service }, signal }),
  })
