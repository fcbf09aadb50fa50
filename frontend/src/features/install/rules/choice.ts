/** Which plan and which cluster are taken when nobody chose. */

import type { PreflightResult } from '../../../api/types'
import { valuesRefusal } from '../../../lib/preflight'
import { installTexts } from './texts'

type Checked = PreflightResult['clusters'][number]
const order: Record<Checked['verdict'], number> = { fits: 0, risk: 1, no: 2 }

/** Best first; a chosen order is kept among equals. */
export function bestFirst(clusters: Checked[]): Checked[] {
  return [...clusters].sort((a, b) => order[a.verdict] - order[b.verdict])
}

/** Whether something may be installed there. Refused values do not make a cluster unfit. */
export function canInstallOn(checked: Checked): boolean {
  return checked.verdict !== 'no' || valuesRefusal(checked.findings) !== undefined
}

/**
 * The cluster the person picked, by id or name, whether it fits or not; null when it is gone.
 * Only while nobody picked one it is the best that fits, null when none does.
 */
export function chooseCluster(picked: string | null, clusters: Checked[]): Checked | null {
  if (picked !== null) return clusters.find(({ cluster }) => cluster.id === picked || cluster.name === picked) ?? null
  return bestFirst(clusters.filter(canInstallOn))[0] ?? null
}

/** The cluster that counts as picked: the person's, and without one that is still connected that with the kept data. */
export function pickedCluster(own: string | null, kept: string | undefined, clusters: Checked[]): string | null {
  const isThere = (picked: string) => chooseCluster(picked, clusters) !== null
  return kept !== undefined && isThere(kept) && (own === null || !isThere(own)) ? kept : own
}

/** Why nothing can be installed with this choice, and the way out; null when it can. */
export function clusterRefusal(picked: string | null, clusters: Checked[]): string | null {
  const chosen = chooseCluster(picked, clusters)
  if (chosen && canInstallOn(chosen)) return null
  if (clusters.length === 0) return installTexts.noCluster
  if (!clusters.some(canInstallOn)) return installTexts.fitsNowhere
  if (!chosen) return installTexts.clusterGone
  const why = chosen.findings.find((each) => each.level === 'error')?.title.replace(/\.$/, '')
  return installTexts.doesNotFit(chosen.cluster.name, why)
}

/** The wanted plan if there is one of that name, else the recommended, else the first. */
export function choosePlan<P extends { name: string; recommended?: boolean }>(
  wanted: string | null | undefined,
  plans: P[],
): P | null {
  return plans.find((plan) => plan.name === wanted) ?? plans.find((plan) => plan.recommended) ?? plans[0] ?? null
}
