/** A plot's y-axis: zero at the bottom, a round number at the top, and a tick halfway. */
import type { MetricUnit } from '../../../../api/types'
import type { PlotLine } from './lines'

export interface Scale {
  from: number
  to: number
}

const steps = [1, 2, 4, 6, 8, 10]
/** The axis maximum when all values are zero. */
const smallest: Record<MetricUnit, number> = {
  count: 2,
  percent: 100,
  perSecond: 1,
  seconds: 1,
  cores: 0.1,
  bytes: 1024 ** 2,
  bytesPerSecond: 1024,
}
/** A limit this many times above all values is not drawn, since it would flatten them. */
const maxLimitRatio = 4

const highest = (lines: PlotLine[]): number =>
  lines.reduce((top, { values }) => values.reduce<number>((most, value) => Math.max(most, value ?? most), top), 0)

function roundUp(value: number, unit: MetricUnit): number {
  const isBytes = unit === 'bytes' || unit === 'bytesPerSecond'
  const base = isBytes ? 1024 ** Math.max(0, Math.floor(Math.log2(value) / 10)) : 1
  const power = 10 ** Math.floor(Math.log10(value / base))
  const step = steps.find((each) => each * power * base >= value * (1 - 1e-9)) ?? 10
  return Number((step * power).toPrecision(6)) * base
}

/** Whether a request or limit is too far above the values to be drawn with them. */
export function isOffScale(line: PlotLine, lines: PlotLine[]): boolean {
  const top = highest(lines.filter((each) => each.hue > 0))
  return line.hue === 0 && top > 0 && highest([line]) > top * maxLimitRatio
}

/** The scale for some lines; it grows immediately and never shrinks below `before`. */
export function scaleOf(lines: PlotLine[], unit: MetricUnit, before?: Scale): Scale {
  const drawn = lines.filter((line) => !isOffScale(line, lines))
  const top = highest(drawn)
  if (unit === 'percent' && top <= 100) {
    const lowest = drawn.reduce((least, { values }) => Math.min(least, ...values.map((value) => value ?? 100)), 100)
    if (lowest >= 80 && before?.from !== 0) return { from: 80, to: 100 }
    if (top > 50) return { from: 0, to: 100 }
  }
  const to = top > 0 ? Math.max(roundUp(top, unit), unit === 'count' ? 2 : 0) : smallest[unit]
  return { from: 0, to: Math.max(to, before?.to ?? 0) }
}
