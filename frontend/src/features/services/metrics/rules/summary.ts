/** Text summaries of a panel, time formatting, and mark lookup. */
import type { MetricMark, MetricPanel } from '../../../../api/types'
import { moment, twoDigits } from '../../../../lib/format'
import type { PlotLine } from './lines'
import { metricTexts } from './texts'
import { formatValue } from './units'

export interface Summary {
  /** The newest value; the highest one if there are several series. */
  now: number
  /** The label of that value's series; empty unless another series is lower. */
  label: string
  /** The index of that value's timestamp. */
  at: number
  least: number
  most: number
}

/** Summarizes a panel's samples; null if there are none. */
export function summaryOf({ series }: Pick<MetricPanel, 'series'>): Summary | null {
  const measured = series.filter((one) => !one.limit)
  const known = measured.flatMap((one) => one.values.filter((value) => value !== null))
  const at = Math.max(...measured.map((one) => one.values.findLastIndex((value) => value !== null)), -1)
  if (at < 0) return null
  const newest = measured
    .flatMap((one) => ({ label: one.label, value: one.values[at] ?? Number.NEGATIVE_INFINITY }))
    .filter((one) => one.value !== Number.NEGATIVE_INFINITY)
    .sort((a, b) => b.value - a.value)
  const [highest] = newest
  if (!highest) return null
  return {
    now: highest.value,
    label: measured.length > 1 && newest.at(-1)?.value !== highest.value ? highest.label : '',
    at,
    least: known.reduce((a, b) => Math.min(a, b)),
    most: known.reduce((a, b) => Math.max(a, b)),
  }
}

/** Formats a sample time: "14:02" today, else with the date. */
export function timeText(seconds: number, now: number): string {
  const date = new Date(seconds * 1000)
  const time = `${twoDigits(date.getHours())}:${twoDigits(date.getMinutes())}`
  return date.toDateString() === new Date(now).toDateString() ? time : `${moment(date.toISOString(), now)} ${time}`
}

/** After this many steps, a value no longer counts as current. */
const late = 4

export interface Sentence {
  /** "Now 0.4 cores (cache-0)", or "At 14:02 …" where the newest value is older. */
  newest: string
  isNow: boolean
  /** The minimum and maximum as text. */
  range: string
}

/** A panel's newest value, minimum and maximum. */
export function sentence(
  { at, now: value, label, least, most }: Summary,
  { unit }: Pick<MetricPanel, 'unit'>,
  times: number[],
  now: number,
): Sentence {
  const step = (times[1] ?? 0) - (times[0] ?? 0)
  const isNow = now / 1000 - (times[at] ?? 0) <= Math.max(step * late, 120)
  const when = isNow ? metricTexts.now : `At ${timeText(times[at] ?? 0, now)}`
  return {
    newest: `${when} ${formatValue(value, unit)}${label ? ` (${label})` : ''}`,
    isNow,
    range: metricTexts.range(formatValue(least, unit), formatValue(most, unit)),
  }
}

/** The values of all lines at one timestamp: "14:02: cache-0 0.2 cores, limit 1 core". */
export function screenReaderText(
  lines: PlotLine[],
  panel: Pick<MetricPanel, 'unit'>,
  time: number,
  at: number,
  now: number,
): string {
  const values = lines.map((line) => {
    const value = line.values[at]
    return `${line.label} ${value === null || value === undefined ? 'no value' : formatValue(value, panel.unit)}`
  })
  return `${timeText(time, now)}: ${values.join(', ')}`
}

/** The mark nearest to a time, at most `within` seconds away. */
export function markAt(marks: MetricMark[], time: number, within: number): MetricMark | null {
  const distance = (mark: MetricMark) => Math.abs(mark.time - time)
  const nearest = marks.reduce<MetricMark | null>(
    (best, mark) => (best === null || distance(mark) < distance(best) ? mark : best),
    null,
  )
  return nearest && distance(nearest) <= within ? nearest : null
}
