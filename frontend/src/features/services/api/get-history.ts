/** The revisions of a service, newest first. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const historyQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'history'],
    queryFn: async ({ signal }) =>
      (await api.get('/services/{id}/history/', { path: { id: service }, signal })).results,
  })
