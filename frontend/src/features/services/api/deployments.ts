/** The builds of a service, their logs, and what starts them. */
import { infiniteQueryOptions, queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api, nextCursor } from '../../../api/client'
import type { Deployment, DeploymentLog } from '../../../api/types'
import { invalidateSubject } from '../../../lib/subjects'

export const isUnderWay = ({ state }: Deployment): boolean => ['queued', 'building', 'deploying'].includes(state)

export const deploymentsQuery = (id: string) =>
  infiniteQueryOptions({
    queryKey: ['service', id, 'deployments'],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/services/{id}/deployments/', { path: { id }, query: { cursor, limit: 10 }, signal }),
    initialPageParam: '',
    getNextPageParam: nextCursor,
    refetchInterval: ({ state }) => (state.data?.pages[0]?.results.some(isUnderWay) ? 2000 : 10_000),
  })

/** Each request adds the new lines. */
export const buildLogQuery = (id: string, number: number) =>
  queryOptions({
    queryKey: ['service', id, 'build-log', number],
    queryFn: async ({ client, queryKey, signal }): Promise<DeploymentLog> => {
      const before = client.getQueryData<DeploymentLog>(queryKey)
      const query = { after: before?.next ?? 0 }
      const log = await api.get('/services/{id}/deployments/{number}/log/', { path: { id, number }, query, signal })
      return { ...log, lines: [...(before?.lines ?? []), ...log.lines] }
    },
    refetchInterval: ({ state }) => (state.data?.is_complete ? false : 1000),
  })

export function useDeploy(id: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: () => api.post('/services/{id}/deployments/', { path: { id }, body: {} }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}

export const deployOnPushQuery = (id: string) =>
  queryOptions({
    queryKey: ['service', id, 'deploy-on-push'],
    queryFn: ({ signal }) => api.get('/services/{id}/deploy-on-push/', { path: { id }, signal }),
    refetchInterval: ({ state }) => (state.data?.poll ? 15_000 : false),
  })

export function useSetDeployOnPush(id: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (body: { webhook?: boolean; poll?: boolean }) =>
      api.put('/services/{id}/deploy-on-push/', { path: { id }, body, tag: undefined }),
    onSuccess: (saved) => queryClient.setQueryData(deployOnPushQuery(id).queryKey, saved),
  })
}

export const revealWebhookSecret = (id: string, renew: boolean) =>
  api.post('/services/{id}/deploy-on-push/secret/', { path: { id }, body: { renew } })
