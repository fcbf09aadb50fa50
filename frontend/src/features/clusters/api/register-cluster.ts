/** Connects a cluster; the kubeconfig is sent with this request and kept nowhere else. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'

export interface NewCluster {
  name: string
  kubeconfig: string
  context?: string
  namespace?: string
  allow_insecure_tls?: boolean
}

export function useRegisterCluster(org: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ body, key }: { body: NewCluster; key: string }) =>
      api.post('/organizations/{org}/clusters/', { path: { org }, body, idempotencyKey: key }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
    gcTime: 0,
  })
}
