/** The web pages of a service. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'

export const pagesQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'pages'],
    queryFn: ({ signal }) => api.get('/services/{id}/pages/', { path: { id: service }, signal }),
    staleTime: 60_000,
  })
