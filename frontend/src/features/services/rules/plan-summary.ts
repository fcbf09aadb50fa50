/** A plan (what would change) as a headline and rows, worst first. */

import type { PlanResult } from '../../../api/types'
import { changeTexts, serviceTexts } from './texts'

type Change = PlanResult['changes'][number]
export interface PlanRow {
  key: string
  action: string
  what: string
  effect: string
  severity: Change['severity']
  diff: string
}
export interface PlanSummary {
  kind: 'refused' | 'nothing' | 'changes'
  headline: string
  refusals: PlanResult['refusals']
  rows: PlanRow[]
  restarts: number
  touchesData: boolean
}

const weight: Record<Change['severity'], number> = { data: 0, restart: 1, none: 2 }

/**
 * Jobs are immutable, so packages recreate them on every change; that is never the requested change, so rank them last.
 */
const rank = ({ object, severity }: Change): number =>
  object.kind === 'Job' && severity !== 'data' ? weight.none + 1 : weight[severity]
const keyOf = ({ object }: Change): string => `${object.kind}/${object.namespace}/${object.name}`

/** The preview before confirming: rejected, no changes, or the changes with the most disruptive first. */
export function summarizePlan(plan: PlanResult): PlanSummary {
  const rows = [...plan.changes]
    .sort((a, b) => rank(a) - rank(b) || keyOf(a).localeCompare(keyOf(b)))
    .map((change) => ({
      key: keyOf(change),
      action: changeTexts[change.action],
      what: `${change.object.kind} ${change.object.name}`,
      effect: change.effect,
      severity: change.severity,
      diff: change.diff,
    }))

  const restarts = rows.filter((row) => row.severity === 'restart').length
  const touchesData = rows.some((row) => row.severity === 'data')
  const base = { refusals: plan.refusals, rows, restarts, touchesData }
  if (plan.refusals.length > 0) {
    return {
      ...base,
      kind: 'refused',
      headline:
        plan.refusals.length === 1 ? serviceTexts.changeRefused : `${plan.refusals.length} items cannot be changed`,
    }
  }
  if (rows.length === 0) return { ...base, kind: 'nothing', headline: plan.summary || serviceTexts.nothingChanges }
  return { ...base, kind: 'changes', headline: plan.summary || serviceTexts.objectsChange(rows.length) }
}
