/** Uninstalls all services of a stack; the data is kept unless its deletion is confirmed by typing the name. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'

export function useUninstallStack(stack: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({
      seen,
      ...body
    }: {
      delete_data: boolean
      delete_data_later?: boolean
      confirm?: string
      seen: number
    }) => api.post('/stacks/{id}/uninstall/', { path: { id: stack }, body, seen }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
