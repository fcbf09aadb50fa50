/** Service counts by cluster and package: labels and sorting. */
import type { ServiceTotals, VerdictName } from '../api/types'

type Counted = Pick<ServiceTotals['packages'][number], 'counts'>
const unhealthy: VerdictName[] = ['failed', 'degraded', 'unknown']

/** The total number of services, regardless of health. */
export const servicesCount = ({ counts }: Counted): number =>
  Object.values(counts).reduce((sum, n) => sum + (n ?? 0), 0)

/** Most unhealthy first, then most services, then by name. */
export function unhealthyFirst<T extends Counted & { name: string }>(rows: T[]): T[] {
  const troubled = ({ counts }: Counted) => unhealthy.reduce((sum, verdict) => sum + (counts[verdict] ?? 0), 0)
  return [...rows].sort(
    (a, b) => troubled(b) - troubled(a) || servicesCount(b) - servicesCount(a) || a.name.localeCompare(b.name),
  )
}
