/** The services that a provider manages, and its actions on them. */
import { infiniteQueryOptions, queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api, nextCursor } from '../../../api/client'
import type { ProviderActionRequest } from '../../../api/types'
import type { TimeSpan } from '../../../lib/time-span'
import { actionPollInterval } from '../rules/management'

/** Names a managed service: its provider and its grant. */
export type GrantPath = { slug: string; grant: string }

/** Worst health first; with `incident` or `organization`, only the services of that. */
export const managedServicesQuery = (slug: string, limit: number, incident?: string, organization?: string) =>
  infiniteQueryOptions({
    queryKey: ['provider', slug, 'managed', { limit, incident, organization }],
    queryFn: ({ pageParam: cursor, signal }) => {
      const query = { limit, cursor }
      return incident
        ? api.get('/providers/{slug}/incidents/{id}/services/', { path: { slug, id: incident }, query, signal })
        : api.get('/providers/{slug}/managed/', { path: { slug }, query: { ...query, organization }, signal })
    },
    initialPageParam: '',
    getNextPageParam: (page) => nextCursor(page),
    select: ({ pages }) => pages.flatMap((page) => page.results),
  })

export const managedServiceQuery = (path: GrantPath) =>
  queryOptions({
    queryKey: ['provider', path.slug, 'managed', path.grant],
    queryFn: ({ signal }) => api.get('/providers/{slug}/managed/{grant}/', { path, signal }),
    refetchInterval: ({ state }) => !state.error && actionPollInterval(state.data?.actions),
  })

export const managedLogsQuery = (path: GrantPath, previous: boolean) =>
  queryOptions({
    queryKey: ['provider', path.slug, 'managed-logs', path.grant, previous],
    queryFn: ({ signal }) => api.get('/providers/{slug}/managed/{grant}/logs/', { path, query: { previous }, signal }),
    refetchOnWindowFocus: false,
  })

export const managedMetricsQuery = (path: GrantPath, query: TimeSpan) =>
  queryOptions({
    queryKey: ['provider', path.slug, 'managed-metrics', path.grant, query],
    queryFn: ({ signal }) => api.get('/providers/{slug}/managed/{grant}/metrics/', { path, query, signal }),
  })

export function useAct(path: GrantPath) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (body: ProviderActionRequest) => api.post('/providers/{slug}/managed/{grant}/actions/', { path, body }),
    // A request that waits for approval comes back as an error, and changes the page too.
    onSettled: () => queryClient.invalidateQueries({ queryKey: managedServiceQuery(path).queryKey }),
  })
}

export function useStopManaging(path: GrantPath, onStopped: () => void) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (reason: string) => api.post('/providers/{slug}/managed/{grant}/end/', { path, body: { reason } }),
    onSuccess: () => {
      void queryClient.invalidateQueries({ queryKey: ['provider', path.slug], refetchType: 'none' })
      onStopped()
    },
  })
}
