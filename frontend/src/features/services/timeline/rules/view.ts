/** What a timeline shows, as its address has it: a span of time, a moment in it, and the kind of the list. */
import type { TimelineEntry } from '../../../../api/types'
import { ranges, readTimeSpan, type TimeSpan } from '../../../../lib/time-span'

export type EntryKind = TimelineEntry['kind']
export const kinds: Record<EntryKind, string> = {
  health: 'Health',
  operation: 'Operations',
  alert: 'Alerts',
  event: 'Cluster events',
  restart: 'Restarts',
  log: 'Logs',
}

export interface TimelineView extends TimeSpan {
  /** The selected moment. */
  at?: string
  /** What the list is limited to. */
  kind?: EntryKind
}

/** A link that names only a moment shows so much around it, in milliseconds. */
const around = 3_600_000

export const timeText = (milliseconds: number): string =>
  new Date(Math.round(milliseconds / 1000) * 1000).toISOString().replace('.000', '')

/** The view an address holds; what is not known is left out. */
export function readTimelineView(search: Record<string, unknown>): TimelineView {
  const { at, kind } = search
  const view: TimelineView = readTimeSpan(search)
  if (typeof at === 'string' && !Number.isNaN(Date.parse(at))) view.at = at
  if (typeof kind === 'string' && Object.hasOwn(kinds, kind)) view.kind = kind as EntryKind
  return view
}

/** So much before the install a young service's timeline begins, in milliseconds. */
const before = 30_000

/**
 * The view with the span that it shows: a day until now, less for a service that was created later, or the time around
 * a moment that stands alone.
 */
export function withSpan(view: TimelineView, created: string, now: number): TimelineView {
  const { range, from, at } = view
  if (from || range) return view
  const begin = Date.parse(created) - before
  if (!at)
    return begin > now - ranges['24h'] * 1000
      ? { range: '24h', from: timeText(begin), ...view }
      : { range: '24h', ...view }
  const middle = Date.parse(at)
  return { ...view, range: '24h', from: timeText(middle - around), to: timeText(middle + around) }
}

/** A span around a moment with another length, in seconds: keys zoom by it. */
export function zoomed([from, to]: [number, number], middle: number, factor: number): [number, number] {
  const half = Math.min(Math.max(((to - from) * factor) / 2, 60), 45 * 86_400)
  return [middle - half, middle + half]
}
