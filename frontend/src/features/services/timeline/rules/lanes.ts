/** Converts entries to lane marks, and finds the state at a moment. */
import type { TimelineEntry } from '../../../../api/types'
import type { EntryKind } from './view'

/** The bounds of the time axis, in milliseconds. */
export type AxisBounds = [number, number]

export interface Mark {
  entry: TimelineEntry
  /** In percent of the axis. */
  left: number
  width: number
}

export const endOf = ({ until }: TimelineEntry, ends: AxisBounds): number => (until ? Date.parse(until) : ends[1])

/** A lane's marks, oldest first, clamped to the start of the axis. */
export function marksOf(entries: TimelineEntry[], kind: EntryKind, ends: AxisBounds): Mark[] {
  const share = (at: number) => ((Math.min(Math.max(at, ends[0]), ends[1]) - ends[0]) / (ends[1] - ends[0])) * 100
  return entries
    .filter((entry) => entry.kind === kind && Date.parse(entry.at) <= ends[1] && endOf(entry, ends) >= ends[0])
    .map((entry) => {
      const left = share(Date.parse(entry.at))
      return { entry, left, width: share(endOf(entry, ends)) - left }
    })
    .reverse()
}

/** The state at a moment: health, running operations and open alerts. */
export function activeAt(entries: TimelineEntry[], at: number, ends: AxisBounds): TimelineEntry[] {
  const lasting: EntryKind[] = ['health', 'operation', 'alert']
  return entries.filter(
    (entry) =>
      lasting.includes(entry.kind) && Date.parse(entry.at) <= at && (entry.until === null || endOf(entry, ends) > at),
  )
}

/** The distinct start times, oldest first: the stops for keyboard navigation. */
export const stopsOf = (entries: TimelineEntry[], ends: AxisBounds): number[] =>
  [...new Set(entries.map((entry) => Math.max(Date.parse(entry.at), ends[0])))].sort((a, b) => a - b)

/** The stop that a navigation key moves to from `at`; undefined if there is none. */
export function stopAfter(stops: number[], at: number, key: string): number | undefined {
  const before = stops.filter((stop) => stop < at)
  const after = stops.filter((stop) => stop > at)
  const goes: Record<string, number | undefined> = {
    ArrowLeft: before.at(-1),
    ArrowRight: after[0],
    PageUp: after[9] ?? after.at(-1),
    PageDown: before.at(-10) ?? before[0],
    Home: stops[0],
    End: stops.at(-1),
  }
  return goes[key]
}

/** Snaps a moment to the nearest stop if that is within `within`; else returns it unchanged. */
export function snapped(stops: number[], at: number, within: number): number {
  const nearest = stops.reduce(
    (best, stop) => (Math.abs(stop - at) < Math.abs(best - at) ? stop : best),
    Number.POSITIVE_INFINITY,
  )
  return Math.abs(nearest - at) <= within ? nearest : at
}
