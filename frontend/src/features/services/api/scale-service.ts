/** Changes a component's replica count. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Operation } from '../../../api/types'
import { invalidateSubject } from '../../../lib/subjects'

export function useScaleService(service: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ seen, ...body }: { component: string; replicas: number; seen: number }) =>
      api.post<Operation>(`services/${service}/scale/`, body, { seen }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
