/** The versions at a model's gate, the decisions about them, and their drift. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { ModelVersion } from '../../../api/types'

export type Verb = 'approve' | 'reject' | 'promote'

/** A new stage is no change of the service, so it is polled. */
export const modelVersionsQuery = (id: string) =>
  queryOptions({
    queryKey: ['service', id, 'model-versions'],
    queryFn: ({ signal }) => api.get('/services/{id}/model-versions/', { path: { id }, signal }),
    refetchInterval: 4000,
  })

export const modelDriftQuery = (id: string, version: string) =>
  queryOptions({
    queryKey: ['service', id, 'model-drift', version],
    queryFn: ({ signal }) => api.get('/services/{id}/model-drift/', { path: { id }, query: { version }, signal }),
    refetchInterval: 30_000,
  })

export function useDecide(id: string, verb: Verb, { number: version, digest }: ModelVersion) {
  const queryClient = useQueryClient()
  const path = { id }
  return useMutation({
    mutationFn: (comment: string) => {
      if (verb === 'approve')
        return api.post('/services/{id}/model-versions/approve/', { path, body: { version, digest, comment } })
      if (verb === 'reject')
        return api.post('/services/{id}/model-versions/reject/', { path, body: { version, comment } })
      return api.post('/services/{id}/model-versions/promote/', { path, body: { version } })
    },
    onSuccess: (gate) => queryClient.setQueryData(modelVersionsQuery(id).queryKey, gate),
  })
}
