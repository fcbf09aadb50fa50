/** Adding people to an organization, changing their roles, removing them. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Member, Role } from '../../../api/types'
import { membersQuery } from '../../../lib/members'
import { saveForm } from '../../../lib/save-form'

export { membersQuery }

export function useMembers(org: string) {
  const queryClient = useQueryClient()
  const done = {
    onSuccess: async () => {
      await queryClient.invalidateQueries({ queryKey: membersQuery(org).queryKey })
      await queryClient.invalidateQueries({ queryKey: ['org', org, 'invitations'] })
    },
  }
  return {
    add: useMutation({
      mutationFn: (member: { email: string; role: Role; name?: string; password?: string }) =>
        api.post('/organizations/{org}/members/', { path: { org }, body: member }),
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
    remove: useMutation({
      mutationFn: (id: string) => api.delete('/organizations/{org}/members/{id}/', { path: { org, id } }),
      ...done,
    }),
  }
}
