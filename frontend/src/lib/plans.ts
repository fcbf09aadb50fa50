/** What to say before an install about a later change of the plan. */
import type { Package, Plan } from '../api/types'
import { formatList } from './format'

export const CAN_GROW = 'You can move to a bigger plan later.'

/** A stack promises nothing, because each member has its own rules. */
export function canAlwaysGrow({ kind, plans, management }: Package): boolean {
  return kind !== 'stack' && plans.length > 1 && Object.keys(management.refused_plan_changes).length === 0
}

export function planSummary({ plans, management }: Package, plan: Plan): string {
  const refused = new Map(Object.entries(management.refused_plan_changes)).get(plan.name)
  if (!refused) return plan.summary
  const titles = plans.filter(({ name }) => refused.includes(name)).map(({ title }) => title)
  return `${plan.summary} It cannot change to ${formatList(titles, 'or')} later.`
}
