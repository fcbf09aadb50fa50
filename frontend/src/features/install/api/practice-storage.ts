/** Gives a practice cluster a simulated backup storage, which takes no keys and serves no other cluster. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { clustersQuery } from '../../../lib/subjects'

export const practiceStorageKey = ['practice-storage']

export function usePracticeStorage(org: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationKey: practiceStorageKey,
    mutationFn: (id: string) =>
      api.patch('/clusters/{id}/practice/', { path: { id }, body: { simulated_storage: true }, tag: undefined }),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: clustersQuery(org).queryKey }),
  })
}
