/** Support requests, for both the requester and the provider. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { LogPage, Page, ShownService, SupportRequest } from '../../../api/types'

export const serviceSupportQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'support'],
    queryFn: async ({ signal }) =>
      (await api.get<Page<SupportRequest>>(`services/${service}/support/`, { signal })).results,
  })

export const providerSupportQuery = (provider: string) =>
  queryOptions({
    queryKey: ['provider', provider, 'support'],
    queryFn: async ({ signal }) =>
      (await api.get<Page<SupportRequest>>(`providers/${provider}/support/`, { signal })).results,
  })

/** Each call is audited, so it is made only on demand, never automatically. */
const onDemand = { enabled: false, staleTime: Infinity, retry: false } as const

export const shownServiceQuery = (provider: string, id: string) =>
  queryOptions({
    queryKey: ['provider', provider, 'support', id],
    queryFn: ({ signal }) => api.get<ShownService>(`providers/${provider}/support/${id}/`, { signal }),
    ...onDemand,
  })

export const shownLogsQuery = (provider: string, id: string) =>
  queryOptions({
    queryKey: ['provider', provider, 'support', id, 'logs'],
    queryFn: ({ signal }) => api.get<LogPage>(`providers/${provider}/support/${id}/logs/`, { signal }),
    ...onDemand,
  })

export interface SupportDraft {
  text: string
  hours: number
  shows_logs: boolean
}

export function useSupport(service: string) {
  const queryClient = useQueryClient()
  const onSuccess = () => queryClient.invalidateQueries({ queryKey: serviceSupportQuery(service).queryKey })
  return {
    ask: useMutation({
      mutationFn: (draft: SupportDraft) => api.post<SupportRequest>(`services/${service}/support/`, draft),
      onSuccess,
    }),
    end: useMutation({ mutationFn: (id: string) => api.delete<SupportRequest>(`support/${id}/`), onSuccess }),
  }
}

/** Sends a message to the other party; `address` is the request's URL. */
export function useMessage(address: string, queryKey: readonly string[]) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (text: string) => api.post(`${address}messages/`, { text }),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: [...queryKey] }),
  })
}
