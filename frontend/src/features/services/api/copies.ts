/** A service on several clusters: the copies, a further one, and changes in stages. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Operation } from '../../../api/types'
import { invalidateSubject } from '../../../lib/subjects'
import type { ChangeRequest } from '../rules/change'

export const copiesQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'copies'],
    queryFn: ({ signal }) => api.get('/services/{id}/copies/', { path: { id: service }, signal }),
  })

function useRequest<Variables>(service: string, mutationFn: (variables: Variables) => Promise<Operation>) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn,
    onSuccess: (operation) => {
      invalidateSubject(queryClient, operation)
      void queryClient.invalidateQueries(copiesQuery(service))
    },
  })
}

export const useAddCopy = (id: string) =>
  useRequest(id, (cluster: string) => api.post('/services/{id}/copies/', { path: { id }, body: { cluster } }))

export const useSteerChange = (id: string) =>
  useRequest(id, (verb: 'continue' | 'undo') => api.post(`/services/{id}/copies/${verb}/`, { path: { id } }))

export interface Stages {
  clusters: string[]
  watch_seconds: number
}

export const useChangeCopies = (id: string) =>
  useRequest(id, ({ request, stages, seen }: { request: ChangeRequest; stages: Stages; seen: number }) => {
    const { values, plan, version } = request
    return api.post('/services/{id}/copies/change/', { path: { id }, body: { values, plan, version, ...stages }, seen })
  })
