/** A request that starts an operation. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import type { Operation } from '../../../api/types'
import { invalidateSubject } from '../../../lib/subjects'

export function useRequest<Variables>(mutationFn: (variables: Variables) => Promise<Operation>) {
  const queryClient = useQueryClient()
  return useMutation({ mutationFn, onSuccess: (operation) => invalidateSubject(queryClient, operation) })
}
