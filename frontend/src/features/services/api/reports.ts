/** The reports of a service. Each read of one runs a command in its pod, so none is polled. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const reportsQuery = (id: string) =>
  queryOptions({
    queryKey: ['service', id, 'reports'],
    queryFn: ({ signal }) => api.get('/services/{id}/reports/', { path: { id }, signal }),
  })

export const reportQuery = (id: string, name: string) =>
  queryOptions({
    queryKey: ['report', id, name],
    queryFn: ({ signal }) => api.get('/services/{id}/reports/{name}/', { path: { id, name }, signal }),
    gcTime: 0,
    retry: false,
    refetchOnWindowFocus: false,
  })

export function useCancelRow(id: string, name: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (row: string) =>
      api.post('/services/{id}/reports/{name}/cancel/', { path: { id, name }, body: { id: row } }),
    onSettled: () => queryClient.invalidateQueries({ queryKey: ['report', id] }),
  })
}
