/** A cluster's capabilities, as short lines. */

import type { ClusterInventory } from '../../../api/types'
import { clusterTexts } from './texts'

export interface Capability {
  able: boolean
  text: string
  detail: string
}

/** Storage, load balancers, ingress, zones, snapshots, GPU; missing ones state the consequence. */
export function capabilities(inventory: ClusterInventory): Capability[] {
  const classes = inventory.storage_classes
  const names = (list: { name: string; is_default: boolean }[]) =>
    list.map((item) => (item.is_default ? clusterTexts.defaultClass(item.name) : item.name)).join(', ')
  const growing = classes.filter((item) => item.expandable)
  const zones = new Set(inventory.nodes.map((node) => node.zone).filter(Boolean))
  const gpus = inventory.totals?.allocatable.gpu ?? 0
  const list: Capability[] = []
  if (classes.length === 0)
    list.push({ able: false, text: clusterTexts.noStorage, detail: 'Stateful services cannot run here' })
  else if (growing.length > 0) list.push({ able: true, text: clusterTexts.volumeExpansion, detail: names(growing) })
  else list.push({ able: true, text: 'Fixed-size volumes', detail: `${names(classes)}; they cannot be expanded` })
  const balancer = inventory.load_balancer
  if (balancer.supported === true) list.push({ able: true, text: 'Load balancers', detail: balancer.evidence })
  else if (balancer.supported === false)
    list.push({ able: false, text: 'No load balancers', detail: balancer.evidence })
  else
    list.push({
      able: false,
      text: clusterTexts.balancersUnknown,
      detail: balancer.evidence || clusterTexts.noBalancerRequested,
    })
  list.push(
    inventory.ingress_classes.length > 0
      ? { able: true, text: 'Ingress', detail: names(inventory.ingress_classes) }
      : { able: false, text: clusterTexts.noIngress, detail: clusterTexts.withoutIngress },
  )
  list.push({
    able: zones.size > 1,
    text: zones.size > 1 ? clusterTexts.zones(zones.size) : 'One zone',
    detail: zones.size > 1 ? '' : 'A zone outage affects every service',
  })
  list.push(
    inventory.snapshots
      ? { able: true, text: 'Snapshots', detail: '' }
      : { able: false, text: clusterTexts.noSnapshots, detail: '' },
  )
  list.push(
    inventory.metrics_api
      ? { able: true, text: clusterTexts.measured, detail: '' }
      : { able: false, text: 'No metrics', detail: 'CPU and memory usage is not measured here' },
  )
  list.push(
    gpus > 0
      ? { able: true, text: `${gpus} GPU`, detail: '' }
      : { able: false, text: clusterTexts.noGpu, detail: clusterTexts.withoutGpu },
  )
  if (inventory.ip_family === 'IPv6')
    list.push({ able: false, text: 'No IPv4 for Services', detail: 'Packages that need it are refused' })
  if (inventory.openshift) list.push({ able: true, text: 'OpenShift', detail: 'It assigns the user IDs of pods' })
  else if (inventory.selinux) list.push({ able: true, text: 'SELinux', detail: 'One level for each namespace' })
  return list
}
