/** Checks a cluster now instead of at the next scheduled check. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'

export function useRefreshCluster(cluster: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: () => api.post('/clusters/{id}/refresh/', { path: { id: cluster } }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
