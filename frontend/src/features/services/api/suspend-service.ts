/** Stops the pods of a service, or starts them again. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'

export function useSuspension(service: string, verb: 'suspend' | 'resume') {
  const queryClient = useQueryClient()
  const path = { id: service }
  return useMutation({
    mutationFn: (force: boolean) =>
      verb === 'suspend'
        ? api.post('/services/{id}/suspend/', { path, body: { force } })
        : api.post('/services/{id}/resume/', { path }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
