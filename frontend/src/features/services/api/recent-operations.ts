/** The last few operations of a service. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const recentOperationsQuery = (org: string, service: string) =>
  queryOptions({
    queryKey: ['org', org, 'operations', 'recent', service],
    queryFn: ({ signal }) =>
      api.get('/organizations/{org}/operations/', { path: { org }, query: { service, limit: 5 }, signal }),
  })
