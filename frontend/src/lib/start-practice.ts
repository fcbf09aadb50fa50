/** Creates a practice cluster; returns its operation. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../api/client'

export function useStartPractice(org: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (name?: string) =>
      api.post('/organizations/{org}/clusters/practice/', { path: { org }, body: name ? { name } : {} }),
    onSuccess: () => {
      void queryClient.invalidateQueries({ queryKey: ['org', org] })
    },
  })
}
