/** The self-reported state of a service's pods. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const nodesQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'nodes'],
    queryFn: ({ signal }) => api.get('/services/{id}/nodes/', { path: { id: service }, signal }),
    retry: false,
  })
