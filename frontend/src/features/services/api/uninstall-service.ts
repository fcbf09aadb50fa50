/** Uninstalls; the data is kept unless its deletion is confirmed by typing the name. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'

export function useUninstallService(service: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({
      seen,
      ...body
    }: {
      delete_data: boolean
      confirm?: string
      force?: boolean
      forget?: boolean
      seen: number
    }) => api.post('/services/{id}/uninstall/', { path: { id: service }, body, seen }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
