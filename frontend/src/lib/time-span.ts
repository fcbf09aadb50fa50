/** A span of time as addresses of pages and the portal have it: a range until now, or two times. */

/** The lengths of time that can be chosen, in seconds. */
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
  /** Until now; 1 h when there is none. */
  range?: Range
  /** A part of the past, in place of a range; until now without `to`. */
  from?: string
  to?: string
}

const isRange = (value: unknown): value is Range => typeof value === 'string' && Object.hasOwn(ranges, value)
const isTime = (value: unknown): value is string =>
  typeof value === 'string' && /^\d{4}-\d\d-\d\dT\d\d:\d\d/.test(value) && !Number.isNaN(Date.parse(value))

/** The view an address holds; what is not known is left out. */
export function readTimeSpan(search: Record<string, unknown>): TimeSpan {
  const { range, from, to } = search
  const view: TimeSpan = isRange(range) ? { range } : {}
  return isTime(from) && isTime(to) && Date.parse(from) < Date.parse(to) ? { ...view, from, to } : view
}

/** What the portal is asked for. */
export function spanQuery({ range = '1h', from, to }: TimeSpan): Record<string, string> {
  if (!from) return { range }
  return to ? { from, to } : { from }
}

/** The shortest part of a plot that can be chosen, in seconds. */
const shortest = 60

/** The view of a part of a plot that somebody has marked; null when it is too short to show anything. */
export function selectedSpan(view: TimeSpan, from: number, to: number): TimeSpan | null {
  if (to - from < shortest) return null
  const text = (seconds: number) => new Date(Math.round(seconds) * 1000).toISOString().replace('.000', '')
  return { ...view, from: text(from), to: text(to) }
}
