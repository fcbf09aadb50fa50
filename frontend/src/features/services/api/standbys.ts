/** The standbys of a service, a new one, its promotion, and the release of a former primary. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Operation } from '../../../api/types'
import { invalidateSubject } from '../../../lib/subjects'

const REFRESH_MS = 10_000

/** A measurement is no change of the service, so it is polled. */
export const standbysQuery = (id: string) =>
  queryOptions({
    queryKey: ['service', id, 'standbys'],
    queryFn: ({ signal }) => api.get('/services/{id}/standbys/', { path: { id }, signal }),
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data?.is_offered ? REFRESH_MS : false),
  })

function useRequest<Variables>(mutationFn: (variables: Variables) => Promise<Operation>) {
  const queryClient = useQueryClient()
  return useMutation({ mutationFn, onSuccess: (operation) => invalidateSubject(queryClient, operation) })
}

export const useCreateStandby = (id: string) =>
  useRequest((body: { cluster: string; name: string }) => api.post('/services/{id}/standbys/', { path: { id }, body }))

export const usePromoteStandby = (id: string) =>
  useRequest((source_is_off: boolean) =>
    api.post('/services/{id}/standbys/promote/', { path: { id }, body: { source_is_off } }),
  )

export const useReleaseFormerPrimary = (id: string) =>
  useRequest((confirm: string) => api.post('/services/{id}/standbys/release/', { path: { id }, body: { confirm } }))
