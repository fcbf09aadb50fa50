/** Requests a dry run of a change and waits for the result. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { DomainRequest, PlanResult, Values } from '../../../api/types'
import { waitForResult } from '../../../lib/preflight'

export interface PlanRequest {
  values?: Values
  plan?: string
  version?: string
  revision?: number
  replicas?: number
  component?: string
  /** Shares the service under a domain; null stops sharing. */
  domain?: DomainRequest | null
  use_cluster_settings?: boolean
  /** The values are a merge patch. */
  merge?: boolean
}

/**
 * `request` may contain a newly typed secret, so the result leaves the cache as soon as it is unused. It is refetched
 * when the service changes: `seen` is its generation.
 */
export const planQuery = (service: string, request: PlanRequest | null, seen: number) =>
  queryOptions({
    queryKey: ['plan', service, request, seen],
    queryFn: async ({ signal }) =>
      waitForResult<PlanResult>(
        await api.post('/services/{id}/plan/', { path: { id: service }, body: request ?? {}, signal }),
        signal,
      ),
    enabled: request !== null,
    retry: false,
    staleTime: Infinity,
    gcTime: 0,
    refetchOnWindowFocus: false,
  })
