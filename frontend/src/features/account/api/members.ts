/** Adding people to an organization, changing their roles, removing them. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Member, Role } from '../../../api/types'
import { membersQuery } from '../../../lib/members'
import { saveForm } from '../../../lib/save-form'
import { sessionQuery } from '../../../lib/session'

export { membersQuery }

/** Reads members, invitations, teams and the user's own role again: a change of one can change the others. */
export function useRefreshPeople(org: string): () => Promise<unknown> {
  const queryClient = useQueryClient()
  const keys = [sessionQuery.queryKey, ...['members', 'invitations', 'teams'].map((list) => ['org', org, list])]
  return () => Promise.all(keys.map((queryKey) => queryClient.invalidateQueries({ queryKey })))
}

export function useMembers(org: string) {
  const done = { onSuccess: useRefreshPeople(org) }
  return {
    add: useMutation({
      mutationFn: (member: { email: string; role: Role; environment?: string }) =>
        api.post('/organizations/{org}/members/', { path: { org }, body: member }),
      ...done,
    }),
    renewLink: useMutation({
      mutationFn: (id: string) => api.post('/organizations/{org}/members/{id}/link/', { path: { org, id } }),
      ...done,
    }),
    setRole: useMutation({
      mutationFn: ({ opened, role }: { opened: Member; role: Role }) =>
        saveForm('patch', '/organizations/{org}/members/{id}/', {
          path: { org, id: opened.id },
          opened,
          body: { role },
        }),
      ...done,
    }),
    setLimit: useMutation({
      mutationFn: ({ opened, environment }: { opened: Member; environment: string | null }) =>
        saveForm('patch', '/organizations/{org}/members/{id}/', {
          path: { org, id: opened.id },
          opened: { environment: opened.limit?.environment },
          fieldsOf: ({ limit }) => ({ environment: limit?.environment }),
          body: { environment },
        }),
      ...done,
    }),
    remove: useMutation({
      mutationFn: (id: string) => api.delete('/organizations/{org}/members/{id}/', { path: { org, id } }),
      ...done,
    }),
  }
}
