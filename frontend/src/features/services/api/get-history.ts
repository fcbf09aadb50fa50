/** The revisions of a service, newest first. */
import { infiniteQueryOptions, queryOptions } from '@tanstack/react-query'
import { api, nextCursor } from '../../../api/client'

export const historyQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'history'],
    queryFn: async ({ signal }) =>
      (await api.get('/services/{id}/history/', { path: { id: service }, signal })).results,
  })

/** The same, page by page. */
export const wholeHistoryQuery = (id: string) =>
  infiniteQueryOptions({
    queryKey: ['service', id, 'history', 'pages'],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/services/{id}/history/', { path: { id }, query: { cursor, limit: 10 }, signal }),
    initialPageParam: '',
    getNextPageParam: nextCursor,
  })
