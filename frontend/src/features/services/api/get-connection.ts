/** A service's endpoints; never includes credentials. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const connectionQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'connection'],
    queryFn: ({ signal }) => api.get('/services/{id}/connect/', { path: { id: service }, signal }),
  })
