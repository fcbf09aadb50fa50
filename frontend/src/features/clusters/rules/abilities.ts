/** What a cluster can do for services, as a list of short lines. */

import type { ClusterInventory } from '../../../api/types'
import { clusterTexts } from './texts'

export interface Ability {
  able: boolean
  text: string
  detail: string
}

/** Storage, load balancers, ingress, zones, snapshots, GPU; the ones missing say what follows. */
export function abilities(inventory: ClusterInventory): Ability[] {
  const classes = inventory.storage_classes
  const names = (list: { name: string; is_default: boolean }[]) =>
    list.map((item) => (item.is_default ? clusterTexts.defaultClass(item.name) : item.name)).join(', ')
  const growing = classes.filter((item) => item.expandable)
  const zones = new Set(inventory.nodes.map((node) => node.zone).filter(Boolean))
  const gpus = inventory.totals?.allocatable.gpu ?? 0
  const list: Ability[] = []
  if (classes.length === 0)
    list.push({ able: false, text: clusterTexts.noStorage, detail: 'Services that keep data do not fit here' })
  else if (growing.length > 0) list.push({ able: true, text: clusterTexts.growingVolumes, detail: names(growing) })
  else list.push({ able: true, text: 'Volumes of a fixed size', detail: `${names(classes)}; they cannot grow later` })
  const balancer = inventory.load_balancer
  if (balancer.supported === true) list.push({ able: true, text: 'Load balancers', detail: balancer.evidence })
  else if (balancer.supported === false)
    list.push({ able: false, text: 'No load balancers', detail: balancer.evidence })
  else
    list.push({
      able: false,
      text: clusterTexts.balancersNotSeen,
      detail: balancer.evidence || clusterTexts.balancerNotAsked,
    })
  list.push(
    inventory.ingress_classes.length > 0
      ? { able: true, text: 'Ingress', detail: names(inventory.ingress_classes) }
      : { able: false, text: clusterTexts.noIngress, detail: clusterTexts.withoutIngress },
  )
  list.push({
    able: zones.size > 1,
    text: zones.size > 1 ? clusterTexts.zones(zones.size) : 'One zone',
    detail: zones.size > 1 ? '' : 'If it fails, everything here does',
  })
  list.push(
    inventory.snapshots
      ? { able: true, text: 'Snapshots', detail: '' }
      : { able: false, text: clusterTexts.noSnapshots, detail: '' },
  )
  list.push(
    inventory.metrics_api
      ? { able: true, text: clusterTexts.measured, detail: '' }
      : { able: false, text: 'No metrics', detail: 'Use of CPU and memory is not measured here' },
  )
  list.push(
    gpus > 0
      ? { able: true, text: `${gpus} GPU`, detail: '' }
      : { able: false, text: clusterTexts.noGpu, detail: clusterTexts.withoutGpu },
  )
  return list
}
