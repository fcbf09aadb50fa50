/** Replaces the pods of a service by a rolling restart. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Operation } from '../../../api/types'
import { invalidateSubject } from '../../../lib/subjects'

export function useRestartService(service: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (seen: number) => api.post<Operation>(`services/${service}/restart/`, {}, { seen }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
