/** A time range in page URLs and the API: relative to now, or two timestamps. */

/** The selectable ranges, in seconds. */
export const ranges = { '1h': 3600, '6h': 21_600, '24h': 86_400, '7d': 604_800, '30d': 2_592_000 } as const
export type Range = keyof typeof ranges
export const rangeLabels: Record<Range, string> = {
  '1h': '1 h',
  '6h': '6 h',
  '24h': '24 h',
  '7d': '7 d',
  '30d': '30 d',
}

export interface TimeSpan {
  /** Relative to now; defaults to 1 h. */
  range?: Range
  /** An absolute start instead of a relative range; ends now without `to`. */
  from?: string
  to?: string
}

const isRange = (value: unknown): value is Range => typeof value === 'string' && Object.hasOwn(ranges, value)
const isTime = (value: unknown): value is string =>
  typeof value === 'string' && /^\d{4}-\d\d-\d\dT\d\d:\d\d/.test(value) && !Number.isNaN(Date.parse(value))

/** Parses the view from the URL, ignoring unknown values. */
export function readTimeSpan(search: Record<string, unknown>): TimeSpan {
  const { range, from, to } = search
  const view: TimeSpan = isRange(range) ? { range } : {}
  return isTime(from) && isTime(to) && Date.parse(from) < Date.parse(to) ? { ...view, from, to } : view
}

/** The API query parameters. */
export function spanQuery({ range = '1h', from, to }: TimeSpan): TimeSpan {
  if (!from) return { range }
  return to ? { from, to } : { from }
}

/** The shortest range that can be selected in a plot, in seconds. */
const shortest = 60

/** The view for a range selected in a plot; null if it is too short to show anything. */
export function selectedSpan(view: TimeSpan, from: number, to: number): TimeSpan | null {
  if (to - from < shortest) return null
  const text = (seconds: number) => new Date(Math.round(seconds) * 1000).toISOString().replace('.000', '')
  return { ...view, from: text(from), to: text(to) }
}
