/** The texts on the page of a stack. */

import type { Stack, StackMember, VerdictName } from '../../../api/types'
import { isActive } from '../../../lib/operations'
import { sharedTexts } from '../../../lib/texts'
import { stackTexts } from './texts'

const here = (stack: Pick<Stack, 'members'>): StackMember[] => stack.members.filter((each) => each.state === 'present')

/** "Small, 4 services". */
export function desiredText(stack: Pick<Stack, 'plan' | 'members'>): string {
  const left = stack.members.filter((each) => each.state !== 'uninstalled').length
  return stackTexts.desired(`${stack.plan.charAt(0).toUpperCase()}${stack.plan.slice(1)}`, left)
}

/** The worst verdict among the installed services, and how many are healthy. */
export function healthView(stack: Pick<Stack, 'state' | 'members' | 'health' | 'operation'>): {
  verdict: VerdictName
  text: string
} {
  if (stack.state === 'uninstalled') return { verdict: 'suspended', text: sharedTexts.uninstalled }
  const present = here(stack)
  if (present.length === 0) return { verdict: 'unknown', text: sharedTexts.nothingRunsYet }
  const healthy = present.filter((each) => each.verdict === 'healthy').length
  if (healthy === present.length) return { verdict: 'healthy', text: sharedTexts.allHealthy(healthy) }
  // A service that is still waiting for its turn has no health yet; that is not an error.
  if (stack.health.verdict === 'unknown' && isActive(stack.operation))
    return { verdict: 'progressing', text: sharedTexts.someHealthy(healthy, present.length) }
  return {
    verdict: stack.health.verdict,
    text: sharedTexts.someHealthy(healthy, present.length, stack.health.reason),
  }
}

/** The label shown instead of health for a service that is not installed. */
export function absenceLabel(member: Pick<StackMember, 'state'>): string {
  return member.state === 'planned' ? stackTexts.planned : stackTexts.memberUninstalled
}

/** The names of the services that a member is bound to. */
export function boundTo(
  stack: Pick<Stack, 'members'>,
  member: StackMember,
): { title: string; id: string; gone: boolean }[] {
  return member.bound_to.flatMap((name) => {
    const other = stack.members.find((each) => each.member === name)
    return other ? [{ title: other.title, id: other.id, gone: other.state === 'uninstalled' }] : []
  })
}
