/** What has been verified on an organization's clusters. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'
import type { VerdictName, Verification } from '../api/types'

export const outcomes: Record<Verification['outcome'], { verdict: VerdictName; word: string }> = {
  passed: { verdict: 'healthy', word: 'Verified' },
  partial: { verdict: 'degraded', word: 'Partly verified' },
  failed: { verdict: 'failed', word: 'Verification failed' },
}

/** The newest results, on one cluster or on all. */
export const verificationsQuery = (org: string, cluster?: string) =>
  queryOptions({
    queryKey: ['org', org, 'verifications', cluster],
    queryFn: ({ signal }) =>
      api.get('/organizations/{org}/verifications/', { path: { org }, query: { cluster, limit: 200 }, signal }),
    select: (page) => page.results,
  })
