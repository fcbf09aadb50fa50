/** How a repository would be built and started. */
import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Values } from '../../../api/types'

export const buildPlanQuery = (org: string, body: { package: string; values: Values }) =>
  queryOptions({
    queryKey: ['org', org, 'build-plan', body],
    queryFn: ({ signal }) => api.post('/organizations/{org}/build-plan/', { path: { org }, body, signal }),
    placeholderData: keepPreviousData,
    staleTime: 60_000,
    gcTime: 0,
    retry: false,
  })
