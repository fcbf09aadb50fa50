/** An organization's alerts and mutes: queries and mutations shared between features. */
import { infiniteQueryOptions, queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api, fromPageUrl, nextCursor } from '../api/client'
import type { Alert, Mute } from '../api/types'

export interface AlertQuery {
  state?: Alert['state']
  severity?: string[]
  cluster?: string[]
  service?: string
}

/** The alerts of an organization, newest first, paginated. */
export const alertsQuery = (org: string, query: AlertQuery) =>
  infiniteQueryOptions({
    queryKey: ['org', org, 'alerts', query],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/organizations/{org}/alerts/', {
        path: { org },
        query: {
          ...query,
          severity: fromPageUrl(query.severity ?? []),
          service: query.service ? [query.service] : [],
          cursor,
        },
        signal,
      }),
    initialPageParam: '',
    getNextPageParam: nextCursor,
  })

/** One alert with its notices. */
export const alertQuery = (id: string) =>
  queryOptions({
    queryKey: ['alert', id],
    queryFn: ({ signal }) => api.get('/alerts/{id}/', { path: { id }, signal }),
  })

/** The mutes that have not ended. */
export const mutesQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'mutes'],
    queryFn: async ({ signal }) =>
      (await api.get('/organizations/{org}/mutes/', { path: { org }, query: { limit: 200 }, signal })).results,
  })

/** What a mute matches; an omitted field matches everything. */
export type MuteTarget = Partial<Pick<Mute, 'cluster' | 'service' | 'package' | 'severity'>>

/** User actions on alerts. */
export function useAlertActions(org: string) {
  const queryClient = useQueryClient()
  const done = {
    onSuccess: () =>
      queryClient.invalidateQueries({
        predicate: ({ queryKey: [kind, id, part] }) =>
          kind === 'alert' || (kind === 'org' && id === org && (part === 'alerts' || part === 'mutes')),
      }),
  }
  return {
    acknowledge: useMutation({
      mutationFn: ({ id, acknowledged }: { id: string; acknowledged: boolean }) =>
        api.post('/alerts/{id}/acknowledge/', { path: { id }, body: { acknowledged } }),
      ...done,
    }),
    mute: useMutation({
      mutationFn: (mute: MuteTarget & { until: string; reason?: string }) =>
        api.post('/organizations/{org}/mutes/', { path: { org }, body: mute }),
      ...done,
    }),
    unmute: useMutation({ mutationFn: (id: string) => api.delete('/mutes/{id}/', { path: { id } }), ...done }),
  }
}
