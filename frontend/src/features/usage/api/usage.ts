/** The usage of a month. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const usageQuery = (org: string, month: string | undefined) =>
  queryOptions({
    queryKey: ['org', org, 'usage', month ?? ''],
    queryFn: ({ signal }) => api.get('/organizations/{org}/usage/', { path: { org }, query: { month }, signal }),
    staleTime: 60_000,
  })

export const providerUsageQuery = (provider: string, month: string | undefined) =>
  queryOptions({
    queryKey: ['provider', provider, 'usage', month ?? ''],
    queryFn: ({ signal }) =>
      api.get('/providers/{slug}/usage/', { path: { slug: provider }, query: { month }, signal }),
    staleTime: 60_000,
  })
