/** The volumes that were kept, and deleting one. */
import { infiniteQueryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api, nextCursor } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'

export const volumesQuery = (org: string) =>
  infiniteQueryOptions({
    queryKey: ['org', org, 'volumes'],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/organizations/{org}/volumes/', { path: { org }, query: { cursor }, signal }),
    initialPageParam: '',
    getNextPageParam: nextCursor,
  })

export function useDeleteVolume(volume: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (confirm: string) => api.post('/volumes/{id}/delete/', { path: { id: volume }, body: { confirm } }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
