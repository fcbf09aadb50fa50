/** Whether there are plots, and the polling interval of the metrics page. */
import type { Metrics } from '../../../../api/types'
import type { TimeSpan } from '../../../../lib/time-span'

export const hasPlots = ({ state, panels }: Metrics): boolean =>
  (state === 'ready' || state === 'simulated') && panels.length > 0

/** The polling interval in milliseconds; a range in the past does not change. */
export function pollInterval(view: TimeSpan, state: string | undefined, step: number | undefined): number | false {
  if (state === 'no_data' || state === 'unreachable') return 15_000
  if (view.from) return false
  return Math.min(Math.max(step ?? 30, 30), 300) * 1000
}
