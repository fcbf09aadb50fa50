/** Tries the last failed operation of a service or a stack again; `way` is what this time is allowed beside. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../api/client'
import type { Operation } from '../api/types'
import { refreshAround } from './subjects'

/** Ways out that a retry of a service can be allowed to go. */
const RETRY_WAYS = ['adopt', 'recreate_jobs', 'skip_hooks'] as const
export type RetryWay = (typeof RETRY_WAYS)[number]

export function isRetryWay(action: string): action is RetryWay {
  return (RETRY_WAYS as readonly string[]).includes(action)
}

export interface RetryChoice {
  way?: RetryWay
  /** The generation to go by in place of the operation's own. */
  newer?: number
}

/** It is refused when somebody has changed its subject after the operation, until told to go by a newer generation. */
export function useRetry({ subject: { type, id }, generation }: Pick<Operation, 'subject' | 'generation'>) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ way, newer }: RetryChoice) =>
      api.post<Operation>(
        `${type === 'stack' ? 'stacks' : 'services'}/${id ?? ''}/retry/`,
        way ? { ways: [way] } : {},
        {
          seen: newer ?? (generation || null),
        },
      ),
    onSuccess: (operation) => refreshAround(queryClient, operation),
  })
}
