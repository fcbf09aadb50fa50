/** The plan of a move to another cluster, and the move. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'

export const movePlanQuery = (id: string, cluster: string) =>
  queryOptions({
    queryKey: ['service', id, 'move', cluster],
    queryFn: ({ signal }) => api.post('/services/{id}/move/plan/', { path: { id }, body: { cluster }, signal }),
    gcTime: 0,
  })

export function useMove(id: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (body: { cluster: string; services: string[] }) =>
      api.post('/services/{id}/move/', { path: { id }, body }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
