/** Runs one action on several services, one request each, and collects the results. */
import { useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { api, asProblem, type Problem } from '../../../api/client'
import type { ServiceSummary } from '../../../api/types'
import { invalidateSubject } from '../../../lib/subjects'
import type { BulkVerb } from '../rules/bulk'

export type Outcome = { operation: string } | { problem: Problem }
const bodies = { retry: {}, uninstall: { delete_data: false } }
/** The maximum number of concurrent requests. */
const atOnce = 4

export function useBulkAction(verb: BulkVerb): {
  outcomes: ReadonlyMap<string, Outcome>
  busy: boolean
  run: (services: ServiceSummary[]) => Promise<void>
} {
  const queryClient = useQueryClient()
  const [outcomes, setOutcomes] = useState<ReadonlyMap<string, Outcome>>(new Map())
  const [busy, setBusy] = useState(false)
  const ask = async ({ id, desired }: ServiceSummary): Promise<Outcome> => {
    try {
      const operation = await api.post(`/services/{id}/${verb}/`, {
        path: { id },
        body: bodies[verb],
        seen: desired.generation,
      })
      invalidateSubject(queryClient, operation)
      return { operation: operation.id }
    } catch (error) {
      return { problem: asProblem(error) }
    }
  }
  const run = async (services: ServiceSummary[]) => {
    setBusy(true)
    const waiting = [...services]
    await Promise.all(
      Array.from({ length: atOnce }, async () => {
        for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
          const { id } = next
          const outcome = await ask(next)
          setOutcomes((known) => new Map(known).set(id, outcome))
        }
      }),
    )
    setBusy(false)
  }
  return { outcomes, busy, run }
}
