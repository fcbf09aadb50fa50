/** The operations of an organization, newest first, paginated. */
import { infiniteQueryOptions } from '@tanstack/react-query'
import { api, nextCursor, type Query } from '../../../api/client'

/** As in the page's URL: the server refuses an unknown state or kind. */
export interface OperationFilters {
  state?: string
  kind?: string
  service?: string
  cluster?: string
}

export const operationsQuery = (org: string, filters: OperationFilters) =>
  infiniteQueryOptions({
    queryKey: ['org', org, 'operations', filters],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/organizations/{org}/operations/', {
        path: { org },
        query: { ...(filters as Query<'/organizations/{org}/operations/'>), cursor },
        signal,
      }),
    initialPageParam: '',
    getNextPageParam: nextCursor,
  })
