/** How often the page of metrics looks for new values. */
import type { TimeSpan } from '../../../../lib/time-span'

/** How long the page waits between two looks, in milliseconds; a part of the past does not change. */
export function pollInterval(view: TimeSpan, state: string | undefined, step: number | undefined): number | false {
  if (state === 'no_data' || state === 'unreachable') return 15_000
  if (view.from) return false
  return Math.min(Math.max(step ?? 30, 30), 300) * 1000
}
