/** The people of an organization and their roles. */
import { queryOptions, useQuery } from '@tanstack/react-query'
import { api } from '../api/client'

export const membersQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'members'],
    queryFn: async ({ signal }) =>
      (await api.get('/organizations/{org}/members/', { path: { org }, query: { limit: 200 }, signal })).results,
  })

/** The owners' names once loaded, so that users without permission know whom to ask. */
export function useOwnerNames(org: string): string[] {
  const { data } = useQuery(membersQuery(org))
  return (data ?? []).filter(({ role }) => role === 'owner').map(({ name, email }) => name || email)
}
