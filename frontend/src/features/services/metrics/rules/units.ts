/** Formats metric values by unit. */
import type { MetricUnit } from '../../../../api/types'
import { bytes, cores, duration } from '../../../../lib/format'

const three = (value: number): number => (Math.abs(value) >= 100 ? Math.round(value) : Number(value.toPrecision(3)))

/** "412", "0.25", "8200", "82k", "1.2M". */
function short(value: number): string {
  const magnitudes = ['', 'k', 'M', 'G', 'T']
  if (Math.abs(value) < 9999.5) return String(three(value))
  let rest = value
  let at = 0
  while (Math.abs(three(rest)) >= 1000 && at < magnitudes.length - 1) {
    rest /= 1000
    at += 1
  }
  return `${three(rest)}${magnitudes[at]}`
}

/** "21 ms", "2.5 s", "3 min". */
function seconds(value: number): string {
  if (value === 0) return '0 s'
  if (Math.abs(value) < 1) return `${three(value * 1000)} ms`
  return Math.abs(value) < 60 ? `${three(value)} s` : duration(value)
}

/** Never rounded up, so that nearly full or nearly complete does not show as 100 %. */
const percent = (value: number): string => `${Math.floor(value * 10 + 1e-6) / 10} %`

const formats: Record<MetricUnit, (value: number) => string> = {
  count: short,
  bytes,
  percent,
  perSecond: (value) => `${short(value)} /s`,
  seconds,
  cores,
  bytesPerSecond: (value) => `${bytes(value)}/s`,
}

/** "0.25 cores", "512 MiB", "38 %"; "–" when there is no value. */
export function formatValue(value: number | null | undefined, unit: MetricUnit): string {
  return value === null || value === undefined ? '–' : formats[unit](value)
}

/** A short axis label; the panel title supplies any omitted unit: "0.25", "512 MiB", "50 %". */
export function axisLabel(value: number, unit: MetricUnit): string {
  if (unit === 'cores') return String(three(value))
  if (unit === 'bytesPerSecond') return bytes(value)
  return unit === 'perSecond' ? short(value) : formats[unit](value)
}
