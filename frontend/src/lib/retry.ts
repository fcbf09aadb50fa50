/** Tries the last failed operation of a service or a stack again; `way` is what this time is allowed beside. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api, asProblem } from '../api/client'
import type { Operation } from '../api/types'
import { hookTimeoutBody } from './hook-timeout'
import { useMe } from './session'
import { invalidateSubject } from './subjects'

/** Ways out that a retry of a service can be allowed to go. */
const RETRY_WAYS = ['adopt', 'recreate_jobs', 'skip_hooks'] as const
export type RetryAction = (typeof RETRY_WAYS)[number]

export function isRetryAction(action: string): action is RetryAction {
  return (RETRY_WAYS as readonly string[]).includes(action)
}

export interface RetryChoice {
  way?: RetryAction
  /** The generation to go by in place of the operation's own. */
  newer?: number
  /** Seconds that each hook may run from now on, as typed. */
  hookTimeout?: string
}

/** The newest generation, when a request was refused only for edits of this person; else null. */
function afterOwnEdits(error: unknown, email: string): number | null {
  const { code, more } = asProblem(error)
  const { generation, edits = [] } = more as { generation?: number; edits?: { by: string | null }[] }
  const areOwn = code === 'service.changed_meanwhile' && edits.length > 0 && edits.every(({ by }) => by === email)
  return areOwn ? (generation ?? null) : null
}

/**
 * It is refused when somebody has changed its subject after the operation, until told to go by a newer generation. Who
 * fixes a member of a stack and then retries the stack is not asked about their own change.
 */
export function useRetry({ subject: { type, id }, generation }: Pick<Operation, 'subject' | 'generation'>) {
  const queryClient = useQueryClient()
  const { email } = useMe()
  const address = `${type === 'stack' ? 'stacks' : 'services'}/${id ?? ''}/retry/`
  return useMutation({
    mutationFn: ({ way, newer, hookTimeout = '' }: RetryChoice) => {
      const body = type === 'stack' ? {} : { ...(way && { ways: [way] }), ...hookTimeoutBody(hookTimeout) }
      const send = (seen: number | null) => api.post<Operation>(address, body, { seen })
      return send(newer ?? (generation || null)).catch((error: unknown) => {
        const newest = type === 'stack' ? afterOwnEdits(error, email) : null
        if (newest === null) throw error
        return send(newest)
      })
    },
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
