/** A query's error; keeps the previous error during a retry. */
import type { UseQueryResult } from '@tanstack/react-query'
import { useState } from 'react'

type QueryOutcome = Pick<UseQueryResult, 'data' | 'error' | 'errorUpdateCount'>

export function useLastError({ data, error, errorUpdateCount }: QueryOutcome): unknown {
  const [last, setLast] = useState<unknown>(null)
  if (error && error !== last) setLast(error)
  if (error || data !== undefined) return error
  // A different query in the same component has not failed yet.
  return errorUpdateCount > 0 ? last : null
}
