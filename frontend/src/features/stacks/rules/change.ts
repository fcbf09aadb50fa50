/** Builds a stack's change request: only what differs from the current state. */
import type { Scaling, Stack } from '../../../api/types'

export interface StackChange {
  plan?: string
  sizes?: 'keep' | 'plan'
  replicas?: Record<string, number>
}

/** The component of each service that scales with its stack: the main scalable one. */
export function scalable(stack: Stack): { member: string; title: string; part: Scaling }[] {
  return stack.members.flatMap((each) => {
    const part = each.state === 'uninstalled' ? undefined : each.scaling?.[0]
    return part ? [{ member: each.member, title: `${each.title}: ${part.title}`, part }] : []
  })
}

/** The request; null when nothing differs. */
export function stackChange(
  stack: Stack,
  plan: string,
  sizes: 'keep' | 'plan',
  wanted: Record<string, number>,
): StackChange | null {
  const replicas = Object.fromEntries(
    scalable(stack).flatMap(({ member, part }) => {
      const number = wanted[member]
      return number === undefined || number === part.replicas ? [] : [[member, number]]
    }),
  )
  const change: StackChange = {
    ...(plan !== stack.plan ? { plan, sizes } : {}),
    ...(Object.keys(replicas).length > 0 ? { replicas } : {}),
  }
  return Object.keys(change).length > 0 ? change : null
}
