/** Removes a cluster; `forget` also drops the records of its services. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { removalOf } from '../../../lib/removals'
import { invalidateSubject } from '../../../lib/subjects'

export function useRemoveCluster(cluster: string) {
  const queryClient = useQueryClient()
  return useMutation({
    ...removalOf(['cluster', cluster]),
    mutationFn: (forget: boolean) =>
      api.delete('/clusters/{id}/', { path: { id: cluster }, query: { forget: forget || undefined } }),
    // The cluster is being removed: do not refetch its queries, which the page still uses.
    onSuccess: async (operation) => {
      await queryClient.cancelQueries({ queryKey: ['cluster', cluster] })
      invalidateSubject(queryClient, { subject: { ...operation.subject, type: 'none' } })
    },
  })
}
