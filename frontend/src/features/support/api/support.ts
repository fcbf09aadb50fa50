/** Support requests, for both the requester and the provider. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const serviceSupportQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'support'],
    queryFn: async ({ signal }) =>
      (await api.get('/services/{id}/support/', { path: { id: service }, signal })).results,
  })

export const providerSupportQuery = (provider: string) =>
  queryOptions({
    queryKey: ['provider', provider, 'support'],
    queryFn: async ({ signal }) =>
      (await api.get('/providers/{slug}/support/', { path: { slug: provider }, signal })).results,
  })

/** Each call is audited, so it is made only on demand, never automatically. */
const onDemand = { enabled: false, staleTime: Infinity, retry: false } as const

export const shownServiceQuery = (provider: string, id: string) =>
  queryOptions({
    queryKey: ['provider', provider, 'support', id],
    queryFn: ({ signal }) => api.get('/providers/{slug}/support/{id}/', { path: { slug: provider, id }, signal }),
    ...onDemand,
  })

export const shownLogsQuery = (provider: string, id: string) =>
  queryOptions({
    queryKey: ['provider', provider, 'support', id, 'logs'],
    queryFn: ({ signal }) => api.get('/providers/{slug}/support/{id}/logs/', { path: { slug: provider, id }, signal }),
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
      mutationFn: (draft: SupportDraft) => api.post('/services/{id}/support/', { path: { id: service }, body: draft }),
      onSuccess,
    }),
    end: useMutation({ mutationFn: (id: string) => api.delete('/support/{id}/', { path: { id } }), onSuccess }),
  }
}

/** Sends a message to the other party of request `id`; with `provider`, as that provider. */
export function useMessage({ id, provider }: { id: string; provider?: string }, queryKey: readonly string[]) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (text: string) =>
      provider
        ? api.post('/providers/{slug}/support/{id}/messages/', { path: { slug: provider, id }, body: { text } })
        : api.post('/support/{id}/messages/', { path: { id }, body: { text } }),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: [...queryKey] }),
  })
}
