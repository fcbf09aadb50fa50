/** Public listing of a package: an owner requests it, and a portal administrator approves or declines. */
import { keepPreviousData, queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const requestsQuery = queryOptions({
  queryKey: ['listing', 'requests'],
  queryFn: async ({ signal }) => (await api.get('/catalog/requests/', { query: { limit: 200 }, signal })).results,
})

export const publishersQuery = (q: string) =>
  queryOptions({
    queryKey: ['listing', 'publishers', q],
    queryFn: ({ signal }) => api.get('/catalog/publishers/', { query: { q, limit: 20 }, signal }),
    placeholderData: keepPreviousData,
  })

export function useVerification() {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ slug, verified }: { slug: string; verified: boolean }) =>
      api.post('/providers/{slug}/verification/', { path: { slug }, body: { verified } }),
    onSuccess: () => queryClient.invalidateQueries(), // the badge is on every card and page of its packages
  })
}

interface Answer {
  provider: string
  name: string
  verb: 'share' | 'approve' | 'decline'
  message?: string
}

export function useListing() {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ provider, name, verb, message }: Answer) =>
      verb === 'decline'
        ? api.post('/providers/{provider}/packages/{name}/decline/', {
            path: { provider, name },
            body: { message: message || undefined },
          })
        : api.post(`/providers/{provider}/packages/{name}/${verb}/`, { path: { provider, name } }),
    onSuccess: async () => {
      await queryClient.invalidateQueries({ queryKey: requestsQuery.queryKey })
      await queryClient.invalidateQueries({ queryKey: ['provider'] })
    },
  })
}
