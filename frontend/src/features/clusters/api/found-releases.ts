/** The Helm releases of a cluster that this portal does not manage, and adopting one. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'

export const foundReleasesQuery = (cluster: string) =>
  queryOptions({
    queryKey: ['cluster', cluster, 'releases'],
    queryFn: ({ signal }) =>
      api.get('/clusters/{id}/releases/', { path: { id: cluster }, query: { other_portals: true }, signal }),
    staleTime: 0,
  })

export function useAdoptRelease(cluster: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (release: { name: string; namespace: string; take_over?: boolean }) =>
      api.post('/clusters/{id}/releases/adopt/', { path: { id: cluster }, body: release }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
