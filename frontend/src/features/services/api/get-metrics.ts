/** A service's metrics: panels on one time axis, and current usage. */
import { queryOptions } from '@tanstack/react-query'
import { api, type Query } from '../../../api/client'

export const metricsQuery = (service: string, query: Query<'/services/{id}/metrics/'>) =>
  queryOptions({
    queryKey: ['service', service, 'metrics', query],
    queryFn: ({ signal }) => api.get('/services/{id}/metrics/', { path: { id: service }, query, signal }),
  })
