/** Rolls back from a failed operation to the last working revision. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Operation } from '../../../api/types'
import { invalidateSubject } from '../../../lib/subjects'

export function useRollback({ subject: { id }, generation }: Pick<Operation, 'subject' | 'generation'>) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ revision, newer }: { revision: number; newer?: number }) =>
      api.post('/services/{id}/rollback/', {
        path: { id: id ?? '' },
        body: { revision },
        seen: newer ?? (generation || null),
      }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
