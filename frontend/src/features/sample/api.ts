/** The sample project of an organization: what exists of it, furnishing and removing it. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { api } from '../../api/client'

export const sampleQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'sample'],
    queryFn: ({ signal }) => api.get('/organizations/{org}/sample/', { path: { org }, signal }),
  })

/** Requests the operation, and opens its page. */
export function useSampleRequest(org: string, method: 'post' | 'delete') {
  const queryClient = useQueryClient()
  const navigate = useNavigate()
  const route = '/organizations/{org}/sample/'
  return useMutation({
    mutationFn: () => (method === 'post' ? api.post(route, { path: { org } }) : api.delete(route, { path: { org } })),
    onSuccess: async ({ id }) => {
      await navigate({ to: '/o/$org/operations/$id', params: { org, id } })
      void queryClient.invalidateQueries({ queryKey: ['org', org] })
    },
  })
}
