/** An operation's workloads as progress bars and a one-sentence summary. */
import type { OperationWorkload, VerdictName } from '../../../api/types'
import { operationTexts } from './texts'

export interface WorkloadRow {
  key: string
  name: string
  count: string
  percent: number
  /** The bar's screen reader label. */
  label: string
  why: string
  complete: boolean
}

const isClaim = (workload: OperationWorkload) => workload.kind === 'PersistentVolumeClaim'

/** One row per workload, in order; volumes share one row, since nobody tracks them individually. */
export function workloadRows(workloads: OperationWorkload[]): WorkloadRow[] {
  const rows = workloads.filter((w) => !isClaim(w)).map(toRow)
  const claims = workloads.filter(isClaim)
  if (claims.length > 0) {
    const waiting = claims.find((claim) => claim.ready < claim.desired)
    rows.push(
      toRow({
        kind: 'PersistentVolumeClaim',
        name: operationTexts.volumes(claims.length),
        ready: claims.reduce((sum, claim) => sum + claim.ready, 0),
        desired: claims.reduce((sum, claim) => sum + claim.desired, 0),
        state: waiting?.state ?? 'ready',
        detail: waiting?.detail ?? claims[0]?.detail ?? '',
      }),
    )
  }
  return rows
}

function toRow(workload: OperationWorkload): WorkloadRow {
  const { ready, desired } = workload
  const percent = desired > 0 ? Math.floor((Math.min(ready, desired) / desired) * 100) : 100
  return {
    key: `${workload.kind}/${workload.name}`,
    name: workload.name,
    count: `${ready} of ${desired}`,
    percent,
    label: operationTexts.workloadReady(workload.name, ready, desired),
    why: workload.detail || (ready >= desired ? 'ready' : workload.state),
    complete: ready >= desired,
  }
}

/** "5 of 6 are ready. broker: downloading the image": the progress so far; null if there is none. */
export function workloadSentence(workloads: OperationWorkload[]): { text: string; verdict: VerdictName } | null {
  const running = workloads.filter((w) => !isClaim(w))
  if (running.length === 0) return null
  const ready = running.reduce((sum, w) => sum + Math.min(w.ready, w.desired), 0)
  const desired = running.reduce((sum, w) => sum + w.desired, 0)
  const waiting = workloads.find((w) => w.ready < w.desired && w.detail) ?? workloads.find((w) => w.ready < w.desired)
  const first = operationTexts.ready(ready, desired)
  if (!waiting) return { text: first, verdict: 'healthy' }
  const why = waiting.detail || waiting.state
  return { text: why ? `${first} ${waiting.name}: ${why}` : first, verdict: 'progressing' }
}
