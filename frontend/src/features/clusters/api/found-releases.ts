/** The Helm releases of a cluster that no portal manages, and adopting one. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'

export const foundReleasesQuery = (cluster: string) =>
  queryOptions({
    queryKey: ['cluster', cluster, 'releases'],
    queryFn: ({ signal }) => api.get('/clusters/{id}/releases/', { path: { id: cluster }, signal }),
    staleTime: 0,
  })

export function useAdoptRelease(cluster: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (release: { name: string; namespace: string }) =>
      api.post('/clusters/{id}/releases/adopt/', { path: { id: cluster }, body: release }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
