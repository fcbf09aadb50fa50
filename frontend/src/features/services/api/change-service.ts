/** Changes values, plan or version: only what the body specifies, unless it replaces all values. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'
import type { ChangeRequest } from '../rules/change'

export function useChangeService(service: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ request: { merge, ...body }, seen }: { request: ChangeRequest; seen: number }) =>
      merge
        ? api.patch('/services/{id}/', { path: { id: service }, body, seen })
        : api.post('/services/{id}/change/', { path: { id: service }, body, seen }),
    gcTime: 0, // the request may hold a secret
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
