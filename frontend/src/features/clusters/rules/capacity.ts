/** A cluster's requested resources, as meters and text. */

import type { Amounts, Cluster, ClusterInventory } from '../../../api/types'
import { bytes, cores } from '../../../lib/format'
import { clusterTexts } from './texts'

export interface CapacityMeter {
  title: string
  used: string
  free: string
  percent: number
  /** At 80 % and above the bar changes its colour: the next large service may not fit. */
  tight: boolean
  label: string
}

/** Whole percentages; never 100 unless full, never 0 unless empty. */
export function percentOf(used: number, all: number): number {
  if (all <= 0) return 0
  const exact = (used / all) * 100
  if (exact > 0 && exact < 1) return 1
  return Math.min(100, exact >= 100 ? 100 : Math.floor(exact))
}

const plainNumber = (value: number) =>
  String(value >= 100 || Number.isInteger(value) ? Math.floor(value) : Math.floor(value * 10) / 10)
const gib = (amount: number) => plainNumber(amount / 1024 ** 3)

function meter(
  title: string,
  used: number,
  all: number,
  usedText: string,
  freeText: string,
  unit: string,
): CapacityMeter {
  const percent = percentOf(used, all)
  return { title, used: usedText, free: freeText, percent, tight: percent >= 80, label: `${title}: ${usedText}${unit}` }
}

/** CPU, memory, pods and any GPUs; empty without permission to read the requests. */
export function capacityMeters(totals: ClusterInventory['totals']): CapacityMeter[] {
  if (!totals?.requested) return []
  const { allocatable: all, requested: used } = totals
  const pods = { used: used.pods ?? 0, all: all.pods ?? 0 }
  const meters = [
    meter(
      clusterTexts.cpu,
      used.cpu,
      all.cpu,
      `${plainNumber(used.cpu)} of ${cores(all.cpu)}`,
      clusterTexts.free(plainNumber(Math.max(0, all.cpu - used.cpu))),
      '',
    ),
    meter(
      clusterTexts.memory,
      used.memory,
      all.memory,
      `${gib(used.memory)} of ${gib(all.memory)} GiB`,
      clusterTexts.free(bytes(Math.max(0, all.memory - used.memory))),
      '',
    ),
  ]
  if (pods.all > 0)
    meters.push(
      meter(
        clusterTexts.pods,
        pods.used,
        pods.all,
        `${pods.used} of ${pods.all}`,
        clusterTexts.free(Math.max(0, pods.all - pods.used)),
        '',
      ),
    )
  if (all.gpu)
    meters.push(
      meter(
        'GPU',
        used.gpu ?? 0,
        all.gpu,
        `${used.gpu ?? 0} of ${all.gpu}`,
        clusterTexts.free(Math.max(0, all.gpu - (used.gpu ?? 0))),
        '',
      ),
    )
  return meters
}

/** A short "31 of 48" for a table cell. */
export function capacityCell(
  kind: 'cpu' | 'memory' | 'gpu',
  totals: ClusterInventory['totals'],
): { text: string; percent: number } | null {
  if (!totals?.requested) return null
  const all = totals.allocatable[kind] ?? 0
  const used = totals.requested[kind] ?? 0
  if (all <= 0) return null
  const show = kind === 'memory' ? gib : plainNumber
  return { text: `${show(used)} of ${show(all)}`, percent: percentOf(used, all) }
}

/** "The largest single pod that fits now: 5.5 cores and 22 GiB." */
export function largestPod(pod: ClusterInventory['largest_pod']): string {
  if (!pod) return 'Resource requests cannot be read, so the largest pod that fits is unknown.'
  if (pod.cpu <= 0 || pod.memory <= 0) return clusterTexts.noPodFits
  return clusterTexts.largestPod(cores(pod.cpu), bytes(pod.memory))
}

/** The bars of one node; null without permission to read its requests. */
export function nodePercentages(node: {
  allocatable: Amounts
  requested: Amounts | null
}): { cpu: number; memory: number } | null {
  if (!node.requested) return null
  return {
    cpu: percentOf(node.requested.cpu, node.allocatable.cpu),
    memory: percentOf(node.requested.memory, node.allocatable.memory),
  }
}

/** "EKS · 1.35.2 · 6 nodes", omitting unknown parts. */
export function factsLine(cluster: Pick<Cluster, 'inventory' | 'server_host' | 'is_practice'>): string {
  const inventory = cluster.inventory
  if (cluster.is_practice) {
    return inventory
      ? `${clusterTexts.simulated} · ${inventory.version} · ${clusterTexts.nodes(inventory.nodes.length)}`
      : clusterTexts.simulated
  }
  if (!inventory) return cluster.server_host
  return [inventory.platform, inventory.version, clusterTexts.nodes(inventory.nodes.length)].filter(Boolean).join(' · ')
}
