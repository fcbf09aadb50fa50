/** Retries the last failed operation of a service or stack; `way` is an extra remedy this attempt may use. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api, asProblem } from '../api/client'
import type { Operation } from '../api/types'
import { hookTimeoutBody } from './hook-timeout'
import { useMe } from './session'
import { invalidateSubject } from './subjects'

/** The optional remedies for retrying a service. */
const RETRY_WAYS = ['adopt', 'recreate_jobs', 'skip_hooks', 'skip_backup', 'uninstall_without_hooks'] as const
export type RetryAction = (typeof RETRY_WAYS)[number]

export function isRetryAction(action: string): action is RetryAction {
  return (RETRY_WAYS as readonly string[]).includes(action)
}

export interface RetryChoice {
  way?: RetryAction
  /** The base generation to use instead of the operation's own. */
  newer?: number
  /** The new hook timeout in seconds, as typed. */
  hookTimeout?: string
}

/** The newest generation if a request conflicted only with this user's own edits; else null. */
function afterOwnEdits(error: unknown, email: string): number | null {
  const { code, more } = asProblem(error)
  const { generation, edits = [] } = more as { generation?: number; edits?: { by: string | null }[] }
  const areOwn = code === 'service.changed_meanwhile' && edits.length > 0 && edits.every(({ by }) => by === email)
  return areOwn ? (generation ?? null) : null
}

/**
 * A retry is rejected if its subject changed after the operation, unless it is rebased on a newer generation. A user
 * who fixes a stack member and then retries the stack is not prompted about their own change.
 */
export function useRetry({ subject: { type, id }, generation }: Pick<Operation, 'subject' | 'generation'>) {
  const queryClient = useQueryClient()
  const { email } = useMe()
  const path = { id: id ?? '' }
  return useMutation({
    mutationFn: ({ way, newer, hookTimeout = '' }: RetryChoice) => {
      if (way === 'uninstall_without_hooks')
        return api.post('/services/{id}/uninstall/', { path, body: { skip_hooks: true }, seen: newer ?? generation })
      const body = { ...(way && { ways: [way] }), ...hookTimeoutBody(hookTimeout) }
      const send = (seen: number | null) =>
        type === 'stack'
          ? api.post('/stacks/{id}/retry/', { path, seen })
          : api.post('/services/{id}/retry/', { path, body, seen })
      return send(newer ?? (generation || null)).catch((error: unknown) => {
        const newest = type === 'stack' ? afterOwnEdits(error, email) : null
        if (newest === null) throw error
        return send(newest)
      })
    },
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
