/** The namespaces that an organization offers or is offered. */
import { queryOptions } from '@tanstack/react-query'
import { api, nextCursor } from '../api/client'
import type { ClusterShare } from '../api/types'

export const sharesQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'shares'],
    queryFn: async ({ signal }) => {
      const shares: ClusterShare[] = []
      for (let cursor: string | null = ''; cursor !== null;) {
        const query: { limit: number; cursor: string } = { limit: 200, cursor }
        const page = await api.get('/organizations/{org}/shares/', { path: { org }, query, signal })
        shares.push(...page.results)
        cursor = nextCursor(page)
      }
      return shares
    },
    refetchInterval: 10_000,
  })
