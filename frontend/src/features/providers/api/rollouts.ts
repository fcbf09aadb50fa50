/** The staged rollouts of a provider's packages. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { StartRollout } from '../../../api/types'

export const rolloutsQuery = (provider: string) =>
  queryOptions({
    queryKey: ['provider', provider, 'rollouts'],
    queryFn: async ({ signal }) =>
      (await api.get('/providers/{slug}/rollouts/', { path: { slug: provider }, signal })).results,
  })

export type RolloutAction = 'pause' | 'continue' | 'everybody' | 'stop'

export function useRollouts(provider: string) {
  const queryClient = useQueryClient()
  const onSuccess = () => queryClient.invalidateQueries({ queryKey: ['provider', provider] })
  const start = useMutation({
    mutationFn: (request: StartRollout) =>
      api.post('/providers/{slug}/rollouts/', { path: { slug: provider }, body: request }),
    onSuccess,
  })
  const steer = useMutation({
    mutationFn: ({ id, verb }: { id: string; verb: RolloutAction }) =>
      api.post(`/rollouts/{id}/${verb}/`, { path: { id } }),
    onSuccess,
  })
  return { start, steer }
}
