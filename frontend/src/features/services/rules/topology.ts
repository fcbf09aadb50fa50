/** Groups pods by workload, and describes their spread across nodes and zones. */

import type { Pod, ServiceObjects, VerdictName } from '../../../api/types'
import { titleFromKey } from '../../../lib/form/fields'
import { serviceTexts } from './texts'

export interface PodTile {
  name: string
  verdict: VerdictName
  word: string
  detail: string
  zone: string
}
export interface Group {
  key: string
  title: string
  count: string
  verdict: VerdictName
  reason: string
  pods: PodTile[]
}

/** Waiting reasons such as ImagePullBackOff are failures; ContainerCreating is not. */
const failureReasons =
  /BackOff|ErrImage|Error|OOMKilled|Unschedulable|CreateContainerConfigError|InvalidImageName|Evicted/

const hasEnded = (pod: Pod): boolean => pod.phase === 'Succeeded'

function podVerdict(pod: Pod): VerdictName {
  if (hasEnded(pod)) return 'healthy'
  if (pod.phase === 'Failed' || failureReasons.test(pod.reason)) return 'failed'
  if (pod.ready) return 'healthy'
  return pod.phase === 'Unknown' ? 'unknown' : 'progressing'
}

function tile(pod: Pod): PodTile {
  const verdict = podVerdict(pod)
  const labels: Partial<Record<VerdictName, string>> = {
    healthy: hasEnded(pod) ? 'Finished' : 'Ready',
    failed: 'Failed',
    progressing: 'Starting',
    unknown: 'Unknown',
  }
  const restarts = pod.restarts > 0 ? serviceTexts.restarts(pod.restarts) : ''
  const place = pod.node ? serviceTexts.onNode(pod.node) : serviceTexts.noNode
  return {
    name: pod.name,
    verdict,
    word: labels[verdict] ?? verdict,
    detail: [verdict === 'healthy' ? '' : pod.message || pod.reason, place, pod.zone, restarts]
      .filter(Boolean)
      .join(' · '),
    zone: pod.zone,
  }
}

/** One group per workload; pods sorted by zone, then name. */
export function groups(objects: Pick<ServiceObjects, 'workloads'>): Group[] {
  return objects.workloads.map((workload) => ({
    key: `${workload.kind}/${workload.name}`,
    title: workload.title || (workload.component ? titleFromKey(workload.component) : workload.name),
    count:
      workload.pods.length > 0 && workload.pods.every(hasEnded)
        ? serviceTexts.podsEnded
        : serviceTexts.podsReady(workload.ready, workload.desired),
    verdict: workload.verdict,
    reason: workload.reason,
    pods: [...workload.pods]
      .sort((a, b) => a.zone.localeCompare(b.zone) || a.name.localeCompare(b.name, 'en', { numeric: true }))
      .map(tile),
  }))
}

/** "6 pods in 3 zones": counts only observed, non-terminated pods and implies no zone fault tolerance. */
export function spreadText(objects: Pick<ServiceObjects, 'workloads'>): string {
  const pods = objects.workloads.flatMap((workload) => workload.pods).filter((pod) => !hasEnded(pod))
  const distinct = (values: string[]) => new Set(values.filter(Boolean)).size
  const zones = distinct(pods.map((pod) => pod.zone))
  const nodes = distinct(pods.map((pod) => pod.node))
  if (pods.length === 0) return serviceTexts.noPods
  if (zones > 1) return serviceTexts.podsInZones(pods.length, nodes, zones)
  return nodes > 0 ? serviceTexts.podsOnNodes(pods.length, nodes) : serviceTexts.pods(pods.length)
}
