/** Items that need attention, service counts by verdict, and recent operations. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const overviewQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'overview'],
    queryFn: ({ signal }) => api.get('/organizations/{org}/overview/', { path: { org }, signal }),
  })
