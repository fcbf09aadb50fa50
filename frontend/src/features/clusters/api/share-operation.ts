/** Starts an operation of a share, and opens its page. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import type { Operation } from '../../../api/types'

export function useShareOperation<T = void>(org: string, start: (input: T) => Promise<Operation>) {
  const queryClient = useQueryClient()
  const navigate = useNavigate()
  return useMutation({
    mutationFn: start,
    onSuccess: async ({ id }) => {
      await navigate({ to: '/o/$org/operations/$id', params: { org, id } })
      await queryClient.invalidateQueries({ queryKey: ['org', org] })
    },
  })
}
