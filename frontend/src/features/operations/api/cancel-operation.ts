/** Cancels an operation. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'

export function useCancelOperation(id: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: () => api.post('/operations/{id}/cancel/', { path: { id } }),
    onSuccess: (operation) => queryClient.setQueryData(['operation', id], operation),
  })
}
