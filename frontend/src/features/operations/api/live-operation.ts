/** A live operation with its log: events are applied as they arrive; the final state is refetched. */
import { type UseQueryResult, useQuery, useQueryClient } from '@tanstack/react-query'
import { useCallback, useState } from 'react'
import { api, apiUrl } from '../../../api/client'
import type { Operation, OperationEvent } from '../../../api/types'
import { operationQuery } from '../../../lib/operation-query'
import { isFinal } from '../../../lib/operations'
import { type LineState, type ServerEvent, useEventStream } from '../../../lib/sse'
import { invalidateSubject } from '../../../lib/subjects'
import { appendEvent, applyEvent, readEvent } from '../rules/live'

const pageSize = 500
const mostEvents = 2000

async function allEvents(id: string, signal: AbortSignal): Promise<OperationEvent[]> {
  const events: OperationEvent[] = []
  for (;;) {
    const query = { after: events.at(-1)?.seq, limit: pageSize }
    const { results } = await api.get('/operations/{id}/events/', { path: { id }, query, signal })
    events.push(...results)
    if (results.length < pageSize || events.length >= mostEvents) return events
  }
}

export interface LiveOperation {
  query: UseQueryResult<Operation>
  log: OperationEvent[]
  line: LineState
}

/** `line`, the connection state, is "ended" if the operation finished before the page opened. */
export function useLiveOperation(id: string): LiveOperation {
  const queryClient = useQueryClient()
  const query = useQuery({
    ...operationQuery(id),
    // No event tells of its place in the queue.
    refetchInterval: ({ state }) => (state.data?.state === 'queued' ? 3000 : false),
  })
  const [live, setLive] = useState<OperationEvent[]>([])
  const over = query.data ? isFinal(query.data.state) : null
  const refresh = useCallback(
    () => queryClient.invalidateQueries({ queryKey: ['operation', id], exact: true }),
    [queryClient, id],
  )

  const onEvent = useCallback(
    (message: ServerEvent) => {
      const event = readEvent(message)
      if (!event) return
      setLive((log) => appendEvent(log, event))
      const { queryKey } = operationQuery(id)
      const known = queryClient.getQueryData(queryKey)
      if (!known) return
      if (event.event === 'done') {
        void refresh()
        invalidateSubject(queryClient, known)
      } else if (!isFinal(known.state)) queryClient.setQueryData(queryKey, applyEvent(known, event))
    },
    [queryClient, id, refresh],
  )

  const streams = over === false
  const line = useEventStream(apiUrl('/operations/{id}/events/', { path: { id } }), {
    enabled: streams,
    endsWith: 'done',
    onEvent,
    onReconnect: () => void refresh(),
  })
  const kept = useQuery({
    queryKey: ['operation', id, 'events'],
    queryFn: ({ signal }) => allEvents(id, signal),
    enabled: over === true && live.length === 0,
    staleTime: Infinity,
  })
  return { query, log: live.length > 0 ? live : (kept.data ?? []), line: over ? 'ended' : line }
}
