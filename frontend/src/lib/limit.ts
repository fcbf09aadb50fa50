/** What a member who is limited to one environment is offered. The server enforces the limit. */
import type { Member } from '../api/types'
import { useMayChange, useMe, useOrg } from './session'

export type Limit = NonNullable<Member['limit']>

/** The user's limit in the organization of the page; null for the whole organization. */
export function useLimit(): Limit | null {
  const org = useOrg()
  return useMe().organizations.find((each) => each.slug === org)?.limit ?? null
}

/** True when the user may change what reaches beyond one environment, such as projects, moves and standbys. */
export function useMayChangeAnywhere(): boolean {
  const limit = useLimit()
  return useMayChange() && !limit
}

export const limitLabel = ({ environment, namespace }: Limit): string => environment ?? `the namespace ${namespace}`

const open = /^(projects\/.|services|stacks|catalogue|import|operations|activity\/operations|inbox\/approvals)/

/** Whether a path, or a route with its parameters, works with a limit. Only an organization's pages can be closed. */
export function worksWithLimit(path: string | undefined): boolean {
  const rest = /^\/o\/[^/]+\/?(.*)/.exec(path ?? '')?.[1]
  return rest === undefined || open.test(rest)
}
