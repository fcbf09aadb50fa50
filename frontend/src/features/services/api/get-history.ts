/** The revisions of a service, newest first, page by page. */
import { infiniteQueryOptions } from '@tanstack/react-query'
import { api, nextCursor } from '../../../api/client'

export const wholeHistoryQuery = (id: string) =>
  infiniteQueryOptions({
    queryKey: ['service', id, 'history', 'pages'],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/services/{id}/history/', { path: { id }, query: { cursor, limit: 10 }, signal }),
    initialPageParam: '',
    getNextPageParam: nextCursor,
  })
