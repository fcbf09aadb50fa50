/** A service's current usage against its requests and limits. */

import type { MetricsNow, Usage, VolumeUsage } from '../../../../api/types'
import { bytes, cores } from '../../../../lib/format'
import { metricTexts } from './texts'

export interface UsageLine {
  title: string
  /** "0.2 of 1 core" */
  text: string
  /** The bar; none if there is no limit or the value is unknown. */
  part: { used: number; of: number } | null
}

function line(title: string, { used, requested, limit }: Usage, format: (amount: number) => string): UsageLine {
  const requestedText = requested === null ? '' : metricTexts.requested(format(requested))
  if (used === null) return { title, text: requestedText || 'unknown', part: null }
  const of = limit ?? requested
  const text =
    limit === null ? [format(used), requestedText].filter(Boolean).join(', ') : `${format(used)} of ${format(limit)}`
  return { title, text, part: of ? { used, of } : null }
}

/** The usage ratio from which a volume gets an early warning. */
export const volumeWarningRatio = 0.8
const mostVolumes = 4

const shareOf = ({ used, capacity }: VolumeUsage): number => (used !== null && capacity ? used / capacity : 0)
const byShare = (volumes: VolumeUsage[]) => [...volumes].sort((a, b) => shareOf(b) - shareOf(a))

/** CPU, memory and volumes with known usage, as rows with bars: all volumes if few, else the fullest. */
export function usageLines({ cpu, memory, volumes }: MetricsNow): UsageLine[] {
  const known = volumes.filter((volume) => volume.used !== null)
  const shown = known.length > mostVolumes ? byShare(known).slice(0, mostVolumes - 1) : known
  const others = known.length - shown.length
  return [
    line(metricTexts.cpu, cpu, cores),
    line(metricTexts.memory, memory, bytes),
    ...shown.map(({ name, used, capacity, shares_disk }) =>
      line(shares_disk ? metricTexts.sharesDisk(name) : name, { used, requested: null, limit: capacity }, bytes),
    ),
    ...(others ? [{ title: metricTexts.moreVolumes(others), text: 'less full', part: null }] : []),
  ]
}

const nearlyFull = (volumes: VolumeUsage[]) => byShare(volumes).filter((one) => shareOf(one) >= volumeWarningRatio)

/** The warning for the fullest node's disk that a volume shares; null while all have free space. */
export function fullNodeDisk(volumes: VolumeUsage[]): string | null {
  const first = nearlyFull(volumes).find((volume) => volume.shares_disk)
  return first ? metricTexts.nodeDiskFull(first.name, Math.floor(shareOf(first) * 100)) : null
}

/** "data-orders-0 is 91 % full"; null while every volume with its own disk has free space. Never rounded up. */
export function fullVolumes(volumes: VolumeUsage[]): string | null {
  const full = nearlyFull(volumes).filter((volume) => !volume.shares_disk)
  const [first] = full
  if (!first) return null
  const percent = Math.floor(shareOf(first) * 100)
  if (full.length === 1) return metricTexts.volumeFull(first.name, percent)
  const names = full.length > 3 ? [`${full.length} volumes`] : full.map((volume) => volume.name)
  return metricTexts.volumesFull(names, first.name, percent)
}
