/** Changes a stack's services together: another plan, or other replica counts per member. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'
import type { StackChange } from '../rules/change'

export function useChangeStack(stack: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ seen, ...body }: StackChange & { seen: number }) =>
      api.patch('/stacks/{id}/', { path: { id: stack }, body, seen }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
