/** Selection of the default plan and cluster, and the chosen version. */

import type { PackageForm, PreflightResult, Values } from '../../../api/types'
import { getPath } from '../../../lib/form/values'
import { valuesRefusal } from '../../../lib/preflight'
import { installTexts } from './texts'

type Checked = PreflightResult['clusters'][number]
const order: Record<Checked['verdict'], number> = { fits: 0, risk: 1, no: 2 }

/** Sorts clusters by preflight verdict, best first; the sort is stable. */
export function bestFirst(clusters: Checked[]): Checked[] {
  return [...clusters].sort((a, b) => order[a.verdict] - order[b.verdict])
}

/** Whether the cluster allows an install. Invalid values do not make a cluster unfit. */
export function canInstallOn(checked: Checked): boolean {
  return checked.verdict !== 'no' || valuesRefusal(checked.findings) !== undefined
}

/**
 * The cluster the user picked, by ID or name, even if it does not fit; null if it is gone. If none was picked, the best
 * one that fits, or null.
 */
export function chooseCluster(picked: string | null, clusters: Checked[]): Checked | null {
  if (picked !== null) return clusters.find(({ cluster }) => cluster.id === picked || cluster.name === picked) ?? null
  return bestFirst(clusters.filter(canInstallOn))[0] ?? null
}

/** The effective pick: the user's cluster if it is still connected, else the one with the kept data. */
export function pickedCluster(own: string | null, kept: string | undefined, clusters: Checked[]): string | null {
  const isThere = (picked: string) => chooseCluster(picked, clusters) !== null
  return kept !== undefined && isThere(kept) && (own === null || !isThere(own)) ? kept : own
}

/** Why this selection blocks the install, and the remedy; null if it does not. */
export function clusterRefusal(picked: string | null, clusters: Checked[]): string | null {
  const chosen = chooseCluster(picked, clusters)
  if (chosen && canInstallOn(chosen)) return null
  if (clusters.length === 0) return installTexts.noCluster
  if (!clusters.some(canInstallOn)) return installTexts.fitsNowhere
  if (!chosen) return installTexts.clusterGone
  const why = chosen.findings.find((each) => each.level === 'error')?.title.replace(/\.$/, '')
  return installTexts.doesNotFit(chosen.cluster.name, why)
}

/** The server's version in these values; undefined if the package offers no choice, or it is no version. */
export function chosenServerVersion(form: Pick<PackageForm, 'version_paths'>, merged: Values): string | undefined {
  return form.version_paths.map((path) => String(getPath(merged, path) ?? '')).find((text) => /^v?\d/.test(text))
}

/** The requested plan if it exists, else the recommended one, else the first. */
export function choosePlan<P extends { name: string; recommended?: boolean }>(
  wanted: string | null | undefined,
  plans: P[],
): P | null {
  return plans.find((plan) => plan.name === wanted) ?? plans.find((plan) => plan.recommended) ?? plans[0] ?? null
}
