/** An organization's service list, sorted and filtered on the server, with counts by kind. */
import { infiniteQueryOptions, queryOptions } from '@tanstack/react-query'
import { api, nextCursor } from '../api/client'
import type { Operation, Service } from '../api/types'
import { isActive } from './operations'
import { type ServiceFilters, serviceQueryOf } from './service-filters'
import { sharedTexts } from './texts'

/** True if the install was rejected or stopped before anything was applied, so the cluster has no objects of it. */
export const isNotInstalled = (
  service: Pick<Service, 'state' | 'installed'> & { operation: Pick<Operation, 'state'> | null },
): boolean => service.state === 'present' && service.installed === false && !isActive(service.operation)

/** Whether applying the desired state again can help: its last operation did not succeed, or it is not healthy. */
export const needsRetry = (service: {
  health: Pick<Service['health'], 'verdict'>
  operation: Pick<Operation, 'state'> | null
}): boolean =>
  !isActive(service.operation) &&
  (['failed', 'cancelled'].includes(service.operation?.state ?? '') ||
    ['failed', 'degraded'].includes(service.health.verdict))

/** The label shown instead of a verdict for a service that is not in the cluster. */
export function absenceText(service: Parameters<typeof isNotInstalled>[0]): string | undefined {
  if (service.state === 'uninstalled') return 'Uninstalled'
  return isNotInstalled(service) ? sharedTexts.notInstalled : undefined
}

export const servicesQuery = (org: string, filters: ServiceFilters = {}) =>
  infiniteQueryOptions({
    queryKey: ['org', org, 'services', filters],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/organizations/{org}/services/summaries/', {
        path: { org },
        query: { ...serviceQueryOf(filters), cursor },
        signal,
      }),
    initialPageParam: '',
    getNextPageParam: nextCursor,
  })

export const totalsQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'services', 'totals'],
    queryFn: ({ signal }) => api.get('/organizations/{org}/services/totals/', { path: { org }, signal }),
  })

type Declared = Partial<Pick<Service, 'has_variables' | 'is_job' | 'has_deployments'>>

/** Whether it keeps its user's own program running. */
export const isApp = (service: Declared): boolean => Boolean(service.has_variables && !service.is_job)

/** Whether its revisions are on the tab Deployments, together with its builds. */
export const hasDeployments = (service: Declared): boolean => isApp(service) || service.has_deployments === true

/** The page from which it is rolled back. */
export const historyPage = (service: Declared) =>
  hasDeployments(service) ? '/o/$org/services/$id/deployments' : '/o/$org/services/$id/activity'
