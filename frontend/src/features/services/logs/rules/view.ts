/** The log page's URL state and its API query. */

import { fromPageUrl, type Query } from '../../../../api/client'
import type { LogContainer } from '../../../../api/types'
import { valuesOf } from '../../../../lib/service-filters'

export interface LogView {
  /** Comma-separated names. */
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
  /** The timestamp of a linked line. */
  at?: string
}

const texts = ['pod', 'container', 'level', 'q'] as const
const age = /^\d{1,6}[smhd]$/

const isTime = (text: string): boolean => /^\d{4}-\d\d-\d\dT\d\d:\d\d/.test(text) && !Number.isNaN(Date.parse(text))

/** Parses the view from the URL, ignoring unknown values. */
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

/** The initial number of lines, unless a time is selected. */
export const initialLines = 2000
export const maxInitialLines = 10_000
/** The context shown before a linked line, in milliseconds. */
const before = 60_000

/** The start position of the log. */
export interface Start {
  /** A time to start at, instead of the newest lines. */
  at?: string
  /** The number of newest lines. */
  lines: number
  /** The timestamp of the line to scroll into view; without it the end is followed. */
  show?: string
}

/** The start position for a time, or for the newest lines. */
export const startAt = (at: string | undefined): Start => ({ at, lines: initialLines, show: at })

/** The API query parameters. */
export function logQuery(view: LogView, start: Start): Query<'/services/{id}/logs/'> {
  const begin = start.at ? new Date(Date.parse(start.at) - before).toISOString().replace(/\.\d+/, '') : undefined
  return {
    pod: valuesOf(view.pod),
    container: valuesOf(view.container),
    level: fromPageUrl(valuesOf(view.level)),
    previous: view.previous,
    q: view.only ? view.q : undefined,
    since: begin ?? view.since,
    limit: begin ? undefined : view.since ? maxInitialLines : start.lines,
  }
}

/** Whether the level or the search filters out any lines. */
export const isFiltered = (view: LogView): boolean => Boolean(view.level ?? (view.only && view.q))

/** The containers whose lines are shown. */
export function shownContainers(containers: readonly LogContainer[], view: LogView): LogContainer[] {
  const [pods, names] = [valuesOf(view.pod), valuesOf(view.container)]
  return containers.filter(
    (one) => (pods.length === 0 || pods.includes(one.pod)) && (names.length === 0 || names.includes(one.container)),
  )
}
