/** Whether a cluster has a Prometheus for the portal to query, and how to set one up. */
import { queryOptions, useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { api } from '../api/client'
import type { Cluster, PrometheusEndpoint } from '../api/types'
import { saveForm } from './save-form'
import { invalidateSubject } from './subjects'

export const monitoringQuery = (cluster: string) =>
  queryOptions({
    queryKey: ['cluster', cluster, 'monitoring'],
    queryFn: ({ signal }) => api.get('/clusters/{id}/monitoring/', { path: { id: cluster }, signal }),
  })

/** Whether a real cluster lacks monitoring. Stays true during the install, so that the offer shows its progress. */
export function useLacksMonitoring(
  cluster: Pick<Cluster, 'id' | 'state' | 'is_practice' | 'is_guest'> | undefined,
): boolean {
  const enabled = cluster?.state === 'registered' && !cluster.is_practice && !cluster.is_guest
  const { data } = useQuery({ ...monitoringQuery(cluster?.id ?? ''), enabled })
  return enabled && (data?.state === 'not_installed' || data?.state === 'installing')
}

/** A monitoring change may affect the metrics of every service on the cluster. */
function useRefresh(cluster: string): () => Promise<unknown> {
  const queryClient = useQueryClient()
  return () => {
    void queryClient.invalidateQueries({ predicate: ({ queryKey }) => queryKey[2] === 'metrics' })
    return queryClient.invalidateQueries({ queryKey: ['cluster', cluster, 'monitoring'] })
  }
}

/** Installs the package "monitoring" on the cluster. */
export function useInstallMonitoring(cluster: string) {
  const queryClient = useQueryClient()
  const refresh = useRefresh(cluster)
  return useMutation({
    mutationFn: () => api.post('/clusters/{id}/monitoring/', { path: { id: cluster } }),
    onSuccess: (response) => {
      if ('subject' in response) invalidateSubject(queryClient, response)
      return refresh()
    },
  })
}

/** Selects an existing Prometheus in the cluster. Null clears the selection without uninstalling anything. */
export function useChooseEndpoint(cluster: string) {
  const queryClient = useQueryClient()
  const refresh = useRefresh(cluster)
  return useMutation({
    mutationFn: (endpoint: PrometheusEndpoint | null) => {
      const form = {
        path: { id: cluster },
        opened: queryClient.getQueryData(monitoringQuery(cluster).queryKey) ?? {},
        wanted: { endpoint },
      }
      const route = '/clusters/{id}/monitoring/'
      return endpoint ? saveForm('post', route, { ...form, body: { endpoint } }) : saveForm('delete', route, form)
    },
    onSuccess: refresh,
  })
}
