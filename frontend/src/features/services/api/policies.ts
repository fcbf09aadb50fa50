/** A service's policies. */
import { keepPreviousData, queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Policy, Values } from '../../../api/types'
import { saveForm } from '../../../lib/save-form'

export const automationQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'policies'],
    queryFn: ({ signal }) => api.get('/services/{id}/policies/', { path: { id: service }, signal }),
    // No event announces what a policy observes.
    refetchInterval: 10_000,
  })

export const previewQuery = (service: string, kind: string, spec: Values) =>
  queryOptions({
    queryKey: ['policy-preview', service, kind, spec],
    queryFn: () => api.post('/services/{id}/policies/preview/', { path: { id: service }, body: { kind, spec } }),
    placeholderData: keepPreviousData,
    retry: false,
    gcTime: 0,
  })

function usePolicyMutation<T>(service: string, mutationFn: (input: T) => Promise<unknown>) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn,
    onSuccess: () => queryClient.invalidateQueries({ queryKey: automationQuery(service).queryKey }),
  })
}

/** Adds a policy, or replaces the spec of the `opened` one. */
export const useSavePolicy = (service: string) =>
  usePolicyMutation(service, ({ opened, kind, spec }: { opened?: Policy; kind: string; spec: Values }) =>
    opened
      ? saveForm('patch', '/policies/{id}/', { path: { id: opened.id }, opened, body: { spec } })
      : api.post('/services/{id}/policies/', { path: { id: service }, body: { kind, spec } }),
  )

export const useRemovePolicy = (service: string) =>
  usePolicyMutation(service, (id: string) => api.delete('/policies/{id}/', { path: { id } }))

export const useContinuePolicy = (service: string) =>
  usePolicyMutation(service, (id: string) => api.post('/policies/{id}/continue/', { path: { id } }))
