/** Runs preflight on every cluster and waits for the result. */
import { keepPreviousData, queryOptions, skipToken } from '@tanstack/react-query'
import { api, newIdempotencyKey, Problem } from '../api/client'
import type { Finding, Operation, PreflightResult, Values } from '../api/types'
import { isActive } from './operations'

export interface PreflightRequest {
  package: string
  version?: string
  plan?: string
  values?: Values
  name: string
  namespace?: string
  /** The excluded members of a stack. */
  without?: string[]
  clusters?: string[]
}

const ofValues = new Set(['chart.invalid', 'chart.values_refused'])

/** The finding that rejects the values themselves; it implies nothing about the cluster, which was not checked. */
export const valuesRefusal = (findings: Finding[]): Finding | undefined =>
  findings.find((each) => each.level === 'error' && ofValues.has(each.code))

const pause = (ms: number, signal: AbortSignal) =>
  new Promise<void>((resolve, reject) => {
    const timer = setTimeout(resolve, ms)
    signal.addEventListener(
      'abort',
      () => {
        clearTimeout(timer)
        reject(new DOMException('Aborted', 'AbortError'))
      },
      { once: true },
    )
  })

/** The result of a check, whose kind determines `T`, once its operation has ended; a failure is thrown as a Problem. */
export async function waitForResult<T>(requested: Operation, signal: AbortSignal): Promise<T> {
  let operation = requested
  for (let waited = 150; isActive(operation); waited = Math.min(waited * 1.5, 1500)) {
    await pause(waited, signal)
    operation = await api.get('/operations/{id}/', { path: { id: operation.id }, signal })
  }
  if (operation.state === 'succeeded' && operation.result !== null) return operation.result as T
  const error = operation.error
  throw new Problem({
    status: 0,
    code: error?.code ?? 'operation.not_answered',
    title: error?.title ?? 'The check did not finish',
    detail: error?.detail ?? 'Retry.',
    operation: operation.id,
  })
}

export const preflightQuery = (org: string, request: PreflightRequest | null) =>
  queryOptions({
    queryKey: ['org', org, 'preflight', request],
    queryFn:
      request === null
        ? skipToken
        : async ({ signal }) =>
            waitForResult<PreflightResult>(
              await api.post('/organizations/{org}/preflight/', {
                path: { org },
                body: request,
                signal,
                idempotencyKey: newIdempotencyKey(),
              }),
              signal,
            ),
    enabled: request !== null && request.name !== '',
    placeholderData: keepPreviousData,
    staleTime: 30_000,
    gcTime: 60_000,
    retry: false,
  })
