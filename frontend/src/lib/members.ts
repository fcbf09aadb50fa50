/** The people of an organization and their roles. */
import { queryOptions, useQuery } from '@tanstack/react-query'
import { api, nextCursor } from '../api/client'
import type { Member } from '../api/types'

export const membersQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'members'],
    queryFn: async ({ signal }) => {
      const members: Member[] = []
      let cursor = ''
      do {
        const page = await api.get('/organizations/{org}/members/', {
          path: { org },
          query: { limit: 200, cursor },
          signal,
        })
        members.push(...page.results)
        cursor = nextCursor(page) ?? ''
      } while (cursor)
      return members
    },
  })

/** The owners' names once loaded, so that users without permission know whom to ask. */
export function useOwnerNames(org: string): string[] {
  const { data } = useQuery(membersQuery(org))
  return (data ?? [])
    .filter(({ role, is_disabled, is_suspended }) => role === 'owner' && !is_disabled && !is_suspended)
    .map(({ name, email }) => name || email)
}
