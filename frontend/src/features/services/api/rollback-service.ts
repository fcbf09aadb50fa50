/** Rolls back to an earlier revision. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'

export function useRollbackService(service: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ seen, ...body }: { revision: number; seen: number }) =>
      api.post('/services/{id}/rollback/', { path: { id: service }, body, seen }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
