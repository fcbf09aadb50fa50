/** What a page of logs shows, as its address has it, and what the portal is asked for. */

import type { LogContainer } from '../../../../api/types'
import { valuesOf } from '../../../../lib/service-filters'

export interface LogView {
  /** Names joined by commas. */
  pod?: string
  container?: string
  level?: string
  /** The run of each container before its last restart. */
  previous?: true
  /** An age such as 15m, or a time. */
  since?: string
  /** The text searched for. */
  q?: string
  /** Only lines with that text. */
  only?: true
  /** The time of a line that somebody links to. */
  at?: string
}

const texts = ['pod', 'container', 'level', 'q'] as const
const age = /^\d{1,6}[smhd]$/

const isTime = (text: string): boolean => /^\d{4}-\d\d-\d\dT\d\d:\d\d/.test(text) && !Number.isNaN(Date.parse(text))

/** The view an address holds; what is not known is left out. */
export function readLogView(search: Record<string, unknown>): LogView {
  const view: LogView = {}
  for (const key of texts) {
    const value = search[key]
    if ((typeof value === 'string' && value !== '') || typeof value === 'number') view[key] = String(value)
  }
  if (search.previous === true) view.previous = true
  if (search.only === true) view.only = true
  if (typeof search.since === 'string' && (age.test(search.since) || isTime(search.since))) view.since = search.since
  if (typeof search.at === 'string' && isTime(search.at)) view.at = search.at
  return view
}

/** How many lines there are at first, unless a time is chosen. */
export const initialLines = 2000
export const maxInitialLines = 10_000
/** A linked line is shown with what was written in so many milliseconds before it. */
const before = 60_000

/** Where a page begins to read. */
export interface Start {
  /** A moment, in place of the newest lines. */
  at?: string
  /** How many of the newest lines. */
  lines: number
  /** The time of the line to bring into view; without it the end is followed. */
  show?: string
}

/** The start at a moment, or at the newest lines. */
export const startAt = (at: string | undefined): Start => ({ at, lines: initialLines, show: at })

/** What the portal is asked for. */
export function logQuery(
  view: LogView,
  start: Start,
): Record<string, string | string[] | boolean | number | undefined> {
  const begin = start.at ? new Date(Date.parse(start.at) - before).toISOString().replace(/\.\d+/, '') : undefined
  return {
    pod: valuesOf(view.pod),
    container: valuesOf(view.container),
    level: valuesOf(view.level),
    previous: view.previous,
    q: view.only ? view.q : undefined,
    since: begin ?? view.since,
    limit: begin ? undefined : view.since ? maxInitialLines : start.lines,
  }
}

/** Whether any line is left out by the level or the search. */
export const isFiltered = (view: LogView): boolean => Boolean(view.level ?? (view.only && view.q))

/** The containers whose lines are shown. */
export function shownContainers(containers: readonly LogContainer[], view: LogView): LogContainer[] {
  const [pods, names] = [valuesOf(view.pod), valuesOf(view.container)]
  return containers.filter(
    (one) => (pods.length === 0 || pods.includes(one.pod)) && (names.length === 0 || names.includes(one.container)),
  )
}
