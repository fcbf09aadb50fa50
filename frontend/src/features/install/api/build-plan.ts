/** How a repository would be built and started, with the URL that the plan is for. */
import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Values } from '../../../api/types'
import { getPath } from '../../../lib/form/values'

export const buildPlanQuery = (org: string, body: { package: string; values: Values }) =>
  queryOptions({
    queryKey: ['org', org, 'build-plan', body],
    queryFn: async ({ signal }) => ({
      ...(await api.post('/organizations/{org}/build-plan/', { path: { org }, body, signal })),
      url: getPath(body.values, 'source.git.url'),
    }),
    placeholderData: keepPreviousData,
    staleTime: 60_000,
    gcTime: 0,
    retry: false,
  })
