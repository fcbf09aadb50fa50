/** Changes a component's replica count. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'

export function useScaleService(service: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ seen, ...body }: { component: string; replicas: number; seen: number }) =>
      api.post('/services/{id}/scale/', { path: { id: service }, body, seen }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
