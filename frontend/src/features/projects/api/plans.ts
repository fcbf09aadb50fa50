/** The dry runs of a copy and of a promotion. */
import { useDebouncedValue } from '@mantine/hooks'
import { queryOptions, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { api, type Input, type Output } from '../../../api/client'

type CopyRequest = Input<'post', '/environments/{id}/copy/'>['body']

export interface CopyPlan {
  /** The last plan that was made; it stays while the next one is asked for, or is refused. */
  last?: Output<'post', '/environments/{id}/copy/'>
  /** Whether `last` is the plan of the request as it is now. */
  isCurrent: boolean
  error: unknown
  retry: () => void
}

export function useCopyPlan(id: string, request: CopyRequest): CopyPlan {
  const typed = JSON.stringify(request)
  const [asked] = useDebouncedValue(typed, 400)
  const body: CopyRequest = { ...JSON.parse(asked), dry_run: true }
  const { data, error, refetch } = useQuery({
    queryKey: ['copy-plan', id, asked],
    queryFn: ({ signal }) => api.post('/environments/{id}/copy/', { path: { id }, body, signal }),
    enabled: body.name !== '',
    gcTime: 0,
    refetchOnWindowFocus: false,
  })
  const [last, setLast] = useState(data)
  if (data && data !== last) setLast(data)
  return { last, isCurrent: Boolean(data) && !error && asked === typed, error, retry: () => void refetch() }
}

export const promotionPlanQuery = (id: string, to: string) =>
  queryOptions({
    queryKey: ['promotion-plan', id, to],
    queryFn: ({ signal }) =>
      api.post('/environments/{id}/promote/', { path: { id }, body: { to, dry_run: true }, signal }),
    gcTime: 0,
  })
