/** Version adoption statistics for a provider's packages. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

/** How many services had which version, week by week. */
export const adoptionQuery = (provider: string) =>
  queryOptions({
    queryKey: ['provider', provider, 'adoption'],
    queryFn: async ({ signal }) =>
      (await api.get('/providers/{slug}/adoption/', { path: { slug: provider }, signal })).results,
    staleTime: 300_000,
  })

/** Usage and support requests, week by week. */
export const trendsQuery = (provider: string) =>
  queryOptions({
    queryKey: ['provider', provider, 'trends'],
    queryFn: ({ signal }) => api.get('/providers/{slug}/trends/', { path: { slug: provider }, signal }),
  })
