/** The alert rules of a service's package, and which are firing. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const alertRulesQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'alert-rules'],
    queryFn: ({ signal }) => api.get('/services/{id}/alert-rules/', { path: { id: service }, signal }),
  })
