/** A cluster's options: namespaces, storage classes, ingress classes. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'

export const clusterOptionsQuery = (id: string | null) =>
  queryOptions({
    queryKey: ['cluster', id, 'options'],
    queryFn: ({ signal }) => api.get('/clusters/{id}/options/', { path: { id: id ?? '' }, signal }),
    enabled: id !== null,
    staleTime: 60_000,
  })
