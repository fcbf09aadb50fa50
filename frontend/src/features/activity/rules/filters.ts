/** The activity filters in the URL; multiple values are comma-separated. */

export interface ActivityFilters {
  /** Search terms; all must match. */
  q?: string
  /** Email addresses. */
  actor?: string
  /** Subject kinds, such as service. */
  subject?: string
}

/** The subject kinds of audit entries. */
export const subjects = [
  { value: 'service', label: 'Services' },
  { value: 'stack', label: 'Stacks' },
  { value: 'cluster', label: 'Clusters' },
  { value: 'operation', label: 'Operations' },
  { value: 'alert', label: 'Alerts' },
  { value: 'channel', label: 'Channels' },
  { value: 'member', label: 'People' },
  { value: 'team', label: 'Teams' },
  { value: 'user', label: 'Sign-ins and accounts' },
  { value: 'apitoken', label: 'Tokens' },
  { value: 'organization', label: 'Organization' },
  { value: 'package', label: 'Packages' },
  { value: 'provider', label: 'Providers' },
]

const keys = ['q', 'actor', 'subject'] as const

/** Parses the filters from the URL, ignoring unknown values. */
export function readActivityFilters(search: Record<string, unknown>): ActivityFilters {
  return Object.fromEntries(
    keys.flatMap((key) => {
      const value = search[key]
      return (typeof value === 'string' || typeof value === 'number') && value !== '' ? [[key, String(value)]] : []
    }),
  )
}
