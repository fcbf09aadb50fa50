/** The stacks of an organization, paginated. */
import { infiniteQueryOptions } from '@tanstack/react-query'
import { api, nextCursor } from '../../../api/client'

export const stacksQuery = (org: string) =>
  infiniteQueryOptions({
    queryKey: ['org', org, 'stacks'],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/organizations/{org}/stacks/', { path: { org }, query: { cursor }, signal }),
    initialPageParam: '',
    getNextPageParam: nextCursor,
  })
