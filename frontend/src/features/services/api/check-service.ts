/** Probes a service, or runs the tests of its chart. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'

export type Check = 'probe' | 'test'

export function useCheckService(service: string, check: Check) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: () => api.post(`/services/{id}/${check}/`, { path: { id: service } }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
