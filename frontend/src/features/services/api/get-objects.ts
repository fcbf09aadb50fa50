/** A service's observed objects in the cluster. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const objectsQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'objects'],
    queryFn: ({ signal }) => api.get('/services/{id}/objects/', { path: { id: service }, signal }),
  })
