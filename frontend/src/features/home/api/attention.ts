/** The list of what needs a person, and dismissing its items. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const attentionQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'attention'],
    queryFn: ({ signal }) => api.get('/organizations/{org}/attention/', { path: { org }, signal }),
    refetchInterval: 60_000, // a scheduled backup and the expiry of a request send no event
  })

/** Dismisses the item of a key; `null` brings all dismissed items back. */
export function useDismissal(org: string) {
  const queryClient = useQueryClient()
  const address = '/organizations/{org}/attention/dismissals/'
  return useMutation({
    mutationFn: (key: string | null) =>
      key === null ? api.delete(address, { path: { org } }) : api.post(address, { path: { org }, body: { key } }),
    onSettled: () =>
      Promise.all(
        ['attention', 'overview'].map((part) => queryClient.invalidateQueries({ queryKey: ['org', org, part] })),
      ),
  })
}
