/** The polling interval of the metrics page. */
import type { TimeSpan } from '../../../../lib/time-span'

/** The polling interval in milliseconds; a range in the past does not change. */
export function pollInterval(view: TimeSpan, state: string | undefined, step: number | undefined): number | false {
  if (state === 'no_data' || state === 'unreachable') return 15_000
  if (view.from) return false
  return Math.min(Math.max(step ?? 30, 30), 300) * 1000
}
