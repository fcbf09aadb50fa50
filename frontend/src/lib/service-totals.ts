/** Counts of services by cluster and package, in words and order. */
import type { ServiceTotals, VerdictName } from '../api/types'

type Counted = Pick<ServiceTotals['packages'][number], 'counts'>
const unwell: VerdictName[] = ['failed', 'degraded', 'unknown']

/** How many services there are, whatever is seen of them. */
export const servicesCount = ({ counts }: Counted): number =>
  Object.values(counts).reduce((sum, n) => sum + (n ?? 0), 0)

/** Most troubled first, then most services, then by name. */
export function unhealthyFirst<T extends Counted & { name: string }>(rows: T[]): T[] {
  const troubled = ({ counts }: Counted) => unwell.reduce((sum, verdict) => sum + (counts[verdict] ?? 0), 0)
  return [...rows].sort(
    (a, b) => troubled(b) - troubled(a) || servicesCount(b) - servicesCount(a) || a.name.localeCompare(b.name),
  )
}
