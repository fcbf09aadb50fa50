/** The runs of a job, or of an app's scheduled commands. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { operationEnd } from '../../../lib/operation-end'

export const runsQuery = (id: string, command?: string) =>
  queryOptions({
    queryKey: ['service', id, 'runs', ...(command ? [{ command }] : [])],
    queryFn: ({ signal }) => api.get('/services/{id}/runs/', { path: { id }, query: { command }, signal }),
    refetchInterval: ({ state }) => (state.data?.runs.some((run) => !run.finished_at) ? 3000 : 10_000),
  })

export const runQuery = (id: string, number: number) =>
  queryOptions({
    queryKey: ['service', id, 'runs', number],
    queryFn: ({ signal }) => api.get('/services/{id}/runs/{number}/', { path: { id, number }, signal }),
    refetchInterval: ({ state }) => (state.data?.is_log_final === false ? 3000 : false),
  })

export function useStartRun(id: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (command?: string) => api.post('/services/{id}/runs/', { path: { id }, body: { reason: '', command } }),
    onSettled: () => queryClient.invalidateQueries({ queryKey: runsQuery(id).queryKey }),
  })
}

/** Resolves with the operation once it has ended. */
export function useStopRun(id: string, number: number) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: () => api.post('/services/{id}/runs/{number}/stop/', { path: { id, number } }).then(operationEnd),
    onSettled: () => queryClient.invalidateQueries({ queryKey: runsQuery(id).queryKey }),
  })
}
