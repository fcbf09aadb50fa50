/** Version adoption statistics for a provider's packages. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Adoption } from '../../../api/types'

/** How many services had which version, week by week. */
export const adoptionQuery = (provider: string) =>
  queryOptions({
    queryKey: ['provider', provider, 'adoption'],
    queryFn: async ({ signal }) =>
      (await api.get<{ results: Adoption[] }>(`providers/${provider}/adoption/`, { signal })).results,
    staleTime: 300_000,
  })
