/** Replaces a cluster's credential; the kubeconfig is kept nowhere else. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'

export function useReplaceCredential(cluster: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (body: { kubeconfig: string; context?: string }) =>
      api.post('/clusters/{id}/credential/', { path: { id: cluster }, body }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
    gcTime: 0,
  })
}
