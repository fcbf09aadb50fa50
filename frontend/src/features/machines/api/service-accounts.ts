/** The service accounts of an organization, with their tokens and CI jobs. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { useOrg } from '../../../lib/session'

export const serviceAccountsQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'service-accounts'],
    queryFn: async ({ signal }) =>
      (await api.get('/organizations/{org}/service-accounts/', { path: { org }, query: { limit: 200 }, signal }))
        .results,
  })

/** A request after which the list is read again. */
export function useAccountChange<Input, Result>(mutationFn: (input: Input) => Promise<Result>) {
  const queryClient = useQueryClient()
  const { queryKey } = serviceAccountsQuery(useOrg())
  return useMutation({ mutationFn, gcTime: 0, onSuccess: () => queryClient.invalidateQueries({ queryKey }) })
}
