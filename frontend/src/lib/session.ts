/** The current user, what the portal allows, and the current organization. */
import { queryOptions, useQuery, useSuspenseQuery } from '@tanstack/react-query'
import { useParams } from '@tanstack/react-router'
import { api } from '../api/client'
import type { Me, Role, Session } from '../api/types'
import { providersQuery } from './providers'

export const sessionQuery = queryOptions({
  queryKey: ['session'],
  queryFn: ({ signal }) => api.get('/auth/session/', { signal }),
  staleTime: 60_000,
})

/** The session; available on any page under `appRoute`. */
export function useSession(): Session {
  return useSuspenseQuery(sessionQuery).data
}

/** The current user, on a page under `appRoute`. */
export function useMe(): Me {
  const { user } = useSession()
  if (!user) throw new Error('Nobody is signed in.')
  return user
}

let lastOpened: string | undefined

/** Keeps the organization for the pages whose URL has none, such as the account. */
export function rememberOrg(org: string): void {
  lastOpened = org
}

/** The default when the URL has no organization: the last opened one, else the last used one, else the first. */
export function defaultOrg(me: Me): string | undefined {
  const own = me.organizations.map((each) => each.slug)
  return own.find((slug) => slug === lastOpened) ?? own.find((slug) => slug === me.organization) ?? own[0]
}

/** The organization in the URL, that of the provider in the URL, or the user's default. */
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

/** True when the role may install, change values and reach credentials. */
export function useMayChange(): boolean {
  const role = useRole()
  return role === 'owner' || role === 'member'
}

/** True when the role may keep services running: scale, restart, back up. That includes operators. */
export function useMayOperate(): boolean {
  const role = useRole()
  return role !== null && role !== 'viewer'
}
