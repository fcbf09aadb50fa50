/** A provider offers management, and a customer starts, limits and ends it. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { ManagementLimits, ManagementOffer } from '../../../api/types'
import { managementOfferQuery } from '../../../lib/management'
import { saveForm } from '../../../lib/save-form'
import { actionPollInterval } from '../rules/management'

export const managementQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'management'],
    queryFn: ({ signal }) => api.get('/services/{id}/management/', { path: { id: service }, signal }),
    refetchInterval: ({ state }) => !state.error && actionPollInterval(state.data?.grant?.actions),
  })

export function useManagement(service: string) {
  const queryClient = useQueryClient()
  const path = { id: service }
  const onSuccess = () => queryClient.invalidateQueries({ queryKey: managementQuery(service).queryKey })
  return {
    start: useMutation({ mutationFn: () => api.post('/services/{id}/management/', { path, body: {} }), onSuccess }),
    limit: useMutation({
      // The same request starts management, so it must not be sent after somebody has ended that.
      mutationFn: ({ opened, body }: { opened: ManagementLimits; body: ManagementLimits }) =>
        saveForm('post', '/services/{id}/management/', {
          path,
          body,
          opened: { ...opened, management: true },
          wanted: { ...body, management: true },
          fieldsOf: ({ grant }) => ({ ...(grant?.limits ?? opened), management: grant !== null }),
        }),
      onSuccess,
    }),
    end: useMutation({ mutationFn: () => api.delete('/services/{id}/management/', { path }), onSuccess }),
  }
}

export function useOffer(provider: string, name: string) {
  const queryClient = useQueryClient()
  const route = '/providers/{provider}/packages/{name}/management/'
  const path = { provider, name }
  const onSuccess = () => queryClient.invalidateQueries({ queryKey: managementOfferQuery(provider, name).queryKey })
  return {
    save: useMutation({
      mutationFn: ({ opened, targets }: { opened: ManagementOffer; targets: Record<string, number> }) =>
        saveForm('post', route, { path, opened, body: { availability_targets: targets } }),
      onSuccess,
    }),
    withdraw: useMutation({ mutationFn: () => api.delete(route, { path }), onSuccess }),
  }
}
