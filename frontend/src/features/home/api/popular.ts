/** A few packages to show to new users. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const popularQuery = queryOptions({
  queryKey: ['packages', 'popular'],
  queryFn: async ({ signal }) =>
    (
      await api.get('/catalog/packages/', { query: { grouped: true, sort: 'popular', limit: 4 }, signal })
    ).results.slice(0, 4),
  staleTime: 60_000,
})
