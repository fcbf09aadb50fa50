/** The timeline's URL state: time range, selected moment and list filter. */
import type { TimelineEntry } from '../../../../api/types'
import { ranges, readTimeSpan, type TimeSpan } from '../../../../lib/time-span'

export type EntryKind = TimelineEntry['kind']
export const kinds: Record<EntryKind, string> = {
  health: 'Health',
  operation: 'Operations',
  alert: 'Alerts',
  failover: 'Failovers',
  event: 'Cluster events',
  restart: 'Restarts',
  log: 'Logs',
}

export interface TimelineView extends TimeSpan {
  /** The selected moment. */
  at?: string
  /** The entry kind that the list is filtered by. */
  kind?: EntryKind
}

/** The range shown around a moment that is linked without a range, in milliseconds. */
const around = 3_600_000

export const timeText = (milliseconds: number): string =>
  new Date(Math.round(milliseconds / 1000) * 1000).toISOString().replace('.000', '')

/** Parses the view from the URL, ignoring unknown values. */
export function readTimelineView(search: Record<string, unknown>): TimelineView {
  const { at, kind } = search
  const view: TimelineView = readTimeSpan(search)
  if (typeof at === 'string' && !Number.isNaN(Date.parse(at))) view.at = at
  if (typeof kind === 'string' && Object.hasOwn(kinds, kind)) view.kind = kind as EntryKind
  return view
}

/** How long before its install a new service's timeline starts, in milliseconds. */
const before = 30_000

/**
 * The view with its effective range: the last day, less for a newer service, or the time around a moment given without
 * a range.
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

/** A range of a new length around a moment, in seconds; used for keyboard zoom. */
export function zoomed([from, to]: [number, number], middle: number, factor: number): [number, number] {
  const half = Math.min(Math.max(((to - from) * factor) / 2, 60), 45 * 86_400)
  return [middle - half, middle + half]
}
