/** Invitations: those of an organization, and the user's own to accept or decline. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { sessionQuery } from '../../../lib/session'

export const invitedQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'invitations'],
    queryFn: async ({ signal }) =>
      (await api.get('/organizations/{org}/invitations/', { path: { org }, query: { limit: 200 }, signal })).results,
    refetchInterval: ({ state }) => state.data?.some(({ mail_state }) => mail_state === 'sending') && 2000,
  })

export const ownInvitationsQuery = queryOptions({
  queryKey: ['account', 'invitations'],
  queryFn: async ({ signal }) => (await api.get('/invitations/', { query: { limit: 200 }, signal })).results,
})

export function useAnswerInvitation() {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ id, accepts }: { id: string; accepts: boolean }) =>
      api.post(accepts ? '/invitations/{id}/accept/' : '/invitations/{id}/decline/', { path: { id } }),
    onSuccess: async () => {
      await queryClient.invalidateQueries({ queryKey: sessionQuery.queryKey })
      await queryClient.invalidateQueries({ queryKey: ownInvitationsQuery.queryKey })
    },
  })
}
