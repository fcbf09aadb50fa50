/** The alert filters in the URL; multiple values are comma-separated. */
import type { AlertQuery } from '../../../lib/alerts'
import { valuesOf } from '../../../lib/service-filters'
import { severities } from '../../../lib/severities'

export interface AlertFilters {
  severity?: string
  /** Cluster IDs. */
  cluster?: string
  /** The ID of one service. */
  service?: string
}

const text = (value: unknown): string | undefined => (typeof value === 'string' && value !== '' ? value : undefined)

/** Parses the filters from the URL, ignoring unknown values. */
export function readAlertFilters(search: Record<string, unknown>): AlertFilters {
  const known = valuesOf(text(search.severity)).filter((each) => severities.some((severity) => severity === each))
  const found: AlertFilters = {}
  if (known.length > 0) found.severity = known.join(',')
  if (text(search.cluster)) found.cluster = text(search.cluster)
  if (text(search.service)) found.service = text(search.service)
  return found
}

/** The API query parameters. */
export const alertQueryOf = ({ severity, cluster, service }: AlertFilters, state: AlertQuery['state']): AlertQuery => ({
  state,
  severity: valuesOf(severity),
  cluster: valuesOf(cluster),
  service,
})
