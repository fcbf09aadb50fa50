/** Who is signed in, what the portal allows, and which organization the page is about. */
import { queryOptions, useQuery, useSuspenseQuery } from '@tanstack/react-query'
import { useParams } from '@tanstack/react-router'
import { api } from '../api/client'
import type { Me, Role, Session } from '../api/types'
import { providersQuery } from './providers'

export const sessionQuery = queryOptions({
  queryKey: ['session'],
  queryFn: ({ signal }) => api.get<Session>('auth/session/', { signal }),
  staleTime: 60_000,
})

/** The session; there once a page below `appRoute` is shown. */
export function useSession(): Session {
  return useSuspenseQuery(sessionQuery).data
}

/** The user of a page below `appRoute`. */
export function useMe(): Me {
  const { user } = useSession()
  if (!user) throw new Error('Nobody is signed in.')
  return user
}

/** Where the user works when the URL names no organization: the organization used last, else the first. */
export function defaultOrg(me: Me): string | undefined {
  return me.organizations.find((each) => each.slug === me.organization)?.slug ?? me.organizations[0]?.slug
}

/** The organization in the address, that of the provider there, or the one the user works in. */
export function useOrg(): string {
  const { org, provider } = useParams({ strict: false }) as { org?: string; provider?: string }
  const me = useMe()
  const providers = useQuery({ ...providersQuery, enabled: provider !== undefined }).data
  return org ?? providers?.find((each) => each.slug === provider)?.organization ?? defaultOrg(me) ?? ''
}

/** The user's role in the organization of the page; null when not a member. */
export function useRole(): Role | null {
  const org = useOrg()
  return useMe().organizations.find((each) => each.slug === org)?.role ?? null
}

/** True when the role may change things; viewers may only look. */
export function useMayChange(): boolean {
  const role = useRole()
  return role === 'owner' || role === 'member'
}
