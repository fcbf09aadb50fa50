/** The teams of an organization. */
import { queryOptions, useMutation } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Team } from '../../../api/types'
import { saveForm } from '../../../lib/save-form'
import { useRefreshPeople } from './members'

export const teamsQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'teams'],
    queryFn: async ({ signal }) =>
      (await api.get('/organizations/{org}/teams/', { path: { org }, query: { limit: 200 }, signal })).results,
  })

/** Changes the `opened` team, or creates one. */
export function useSaveTeam(org: string, opened?: Team) {
  return useMutation({
    mutationFn: (body: Omit<Team, 'id'>) =>
      opened
        ? saveForm('patch', '/organizations/{org}/teams/{id}/', { path: { org, id: opened.id }, opened, body })
        : api.post('/organizations/{org}/teams/', { path: { org }, body }),
    onSuccess: useRefreshPeople(org),
  })
}

export function useDeleteTeam(org: string) {
  return useMutation({
    mutationFn: (id: string) => api.delete('/organizations/{org}/teams/{id}/', { path: { org, id } }),
    onSuccess: useRefreshPeople(org),
  })
}
