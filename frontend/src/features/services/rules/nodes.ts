/** Short texts for a pod's self-reported state and a service's resource requests. */
import type { Cost, ServiceNode } from '../../../api/types'
import { bytes } from '../../../lib/format'
import { serviceTexts } from './texts'

const plural: Record<string, [string, string]> = {
  seconds: ['second', 'seconds'],
  records: ['record', 'records'],
  partitions: ['partition', 'partitions'],
}

/** "12 records behind", "up to date". */
export function lagText(lag: ServiceNode['lag']): string {
  if (!lag) return ''
  if (lag.value <= 0) return serviceTexts.upToDate
  if (lag.unit === 'bytes') return serviceTexts.behind(bytes(lag.value))
  const value = Math.round(lag.value * 10) / 10
  const unit = (plural[lag.unit] ?? [lag.unit, lag.unit])[value === 1 ? 0 : 1]
  return serviceTexts.behind(`${value.toLocaleString('en-GB')} ${unit}`)
}

/** "leader · up to date", or why it is unknown; empty if the pod was not queried. */
export function nodeText(node: Pick<ServiceNode, 'role' | 'lag' | 'problem'> | undefined): string {
  if (!node) return ''
  return [node.role ?? '', lagText(node.lag), node.problem].filter(Boolean).join(' · ')
}

const units: Record<Cost['unit'], string> = { cpu: 'CPU', memory: 'memory', disk: 'disk', gpu: 'GPU' }

/**
 * The resource requests as a sentence, such as "3 × 1 CPU, 3 × 4 GiB memory"; empty if the package gives no figures.
 */
export function costSentence(costs: Cost[] | undefined): string {
  if (!costs || costs.length === 0) return ''
  const sums = [...new Set(costs.map((cost) => cost.unit))].map((unit) => {
    const parts = costs
      .filter((cost) => cost.unit === unit)
      .map((cost) => `${cost.times > 1 ? `${cost.times} × ` : ''}${cost.each}`)
    return `${parts.join(' + ')} ${units[unit]}`
  })
  return serviceTexts.requests(sums)
}
