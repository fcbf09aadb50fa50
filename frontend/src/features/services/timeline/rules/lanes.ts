/** From entries to what is drawn on the lanes, and what held at a moment. */
import type { TimelineEntry } from '../../../../api/types'
import type { EntryKind } from './view'

/** The ends of the time axis, in milliseconds. */
export type AxisBounds = [number, number]

export interface Mark {
  entry: TimelineEntry
  /** In percent of the axis. */
  left: number
  width: number
}

export const endOf = ({ until }: TimelineEntry, ends: AxisBounds): number => (until ? Date.parse(until) : ends[1])

/** The marks of a lane, oldest first; what began before the axis begins with it. */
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

/** What went on at a moment: the health, operations that ran and alerts that were open. */
export function activeAt(entries: TimelineEntry[], at: number, ends: AxisBounds): TimelineEntry[] {
  const lasting: EntryKind[] = ['health', 'operation', 'alert']
  return entries.filter(
    (entry) =>
      lasting.includes(entry.kind) && Date.parse(entry.at) <= at && (entry.until === null || endOf(entry, ends) > at),
  )
}

/** The moments where something began, each once, oldest first: the stops of the keyboard. */
export const stopsOf = (entries: TimelineEntry[], ends: AxisBounds): number[] =>
  [...new Set(entries.map((entry) => Math.max(Date.parse(entry.at), ends[0])))].sort((a, b) => a - b)

/** The stop that a key goes to, from a moment or the end of the axis. */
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

/** The stop nearest to a moment, when it is as near as `within`; else the moment itself. */
export function snapped(stops: number[], at: number, within: number): number {
  const nearest = stops.reduce(
    (best, stop) => (Math.abs(stop - at) < Math.abs(best - at) ? stop : best),
    Number.POSITIVE_INFINITY,
  )
  return Math.abs(nearest - at) <= within ? nearest : at
}
