/** Service counts by cluster and package. */
import type { ServiceTotals } from '../api/types'

/** The total number of services, regardless of health. */
export const servicesCount = ({ counts }: Pick<ServiceTotals['packages'][number], 'counts'>): number =>
  Object.values(counts).reduce((sum, n) => sum + (n ?? 0), 0)
