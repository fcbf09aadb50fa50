/** The portal's own packages, the most wanted first. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'

export const curatedPackagesQuery = queryOptions({
  queryKey: ['packages', 'curated'],
  queryFn: ({ signal }) => api.get('/catalog/packages/', { query: { badge: ['curated'], grouped: true }, signal }),
  staleTime: 60_000,
})
