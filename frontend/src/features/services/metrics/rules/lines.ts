/** Converts a panel's series to plot lines: at most four, distinguished by hue and dash. */
import type { MetricPanel } from '../../../../api/types'
import { metricTexts } from './texts'

export type Samples = readonly (number | null)[]
export interface PlotLine {
  label: string
  values: Samples
  /** 1 to 4; 0 for a request or a limit. */
  hue: number
  dash: number[]
}

const most = 4
const dashes = [[], [7, 3], [2, 2], [9, 3, 2, 3]]
const limitDashes = [
  [3, 3],
  [1, 3],
]

/** The quantile across series at each time; a gap where all series have a gap. */
function ranked(series: Samples[], share: number): Samples {
  return (series[0] ?? []).map((_, at) => {
    const known = series.flatMap((values) => values[at] ?? []).sort((a, b) => a - b)
    return known[Math.round((known.length - 1) * share)] ?? null
  })
}

/** Requests and limits, deduplicated: three pods have three equal limits. */
function limitsOf(series: MetricPanel['series']): { label: string; values: Samples }[] {
  const found = new Map<string, { label: string; values: Samples; others: number }>()
  for (const { label, values, limit } of series) {
    if (!limit) continue
    const key = `${label.split(' ')[0]} ${values.join()}`
    const same = found.get(key)
    if (same) same.others += 1
    else found.set(key, { label, values, others: 0 })
  }
  return [...found.values()].map(({ label, values, others }) => ({
    label: others ? metricTexts.moreLines(label, others) : label,
    values,
  }))
}

/** More than four series are reduced to the maximum, median and minimum at each time. */
export function linesOf({ series }: Pick<MetricPanel, 'series'>): PlotLine[] {
  const measured = series.filter((one) => !one.limit)
  const values = measured.map((one) => one.values)
  const shown =
    measured.length <= most
      ? measured
      : [
          { label: 'highest', values: ranked(values, 1) },
          { label: 'median', values: ranked(values, 0.5) },
          { label: 'lowest', values: ranked(values, 0) },
        ]
  return [
    ...shown.map((one, at) => ({ label: one.label, values: one.values, hue: at + 1, dash: dashes[at] ?? [] })),
    ...limitsOf(series).map((one, at) => ({
      label: one.label,
      values: one.values,
      hue: 0,
      dash: limitDashes[at % limitDashes.length] ?? [],
    })),
  ]
}

/** Whether some series are aggregated. */
export const hasGroupedSeries = ({ series }: Pick<MetricPanel, 'series'>): boolean =>
  series.filter((one) => !one.limit).length > most
