/** The staged rollouts of a provider's packages. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Page, Rollout, StartRollout } from '../../../api/types'

export const rolloutsQuery = (provider: string) =>
  queryOptions({
    queryKey: ['provider', provider, 'rollouts'],
    queryFn: async ({ signal }) =>
      (await api.get<Page<Rollout>>(`providers/${provider}/rollouts/`, { signal })).results,
  })

export type RolloutAction = 'pause' | 'continue' | 'everybody' | 'stop'

export function useRollouts(provider: string) {
  const queryClient = useQueryClient()
  const onSuccess = () => queryClient.invalidateQueries({ queryKey: ['provider', provider] })
  const start = useMutation({
    mutationFn: (request: StartRollout) => api.post<Rollout>(`providers/${provider}/rollouts/`, request),
    onSuccess,
  })
  const steer = useMutation({
    mutationFn: ({ id, verb }: { id: string; verb: RolloutAction }) => api.post<Rollout>(`rollouts/${id}/${verb}/`, {}),
    onSuccess,
  })
  return { start, steer }
}
