/** Replaces the pods of a service by a rolling restart. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'

export function useRestartService(service: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (seen: number) => api.post('/services/{id}/restart/', { path: { id: service }, seen }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
