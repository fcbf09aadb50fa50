/** Makes an object store on a practice cluster the organization's backup storage, which takes no keys. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api, newIdempotencyKey } from '../../../api/client'
import { objectStoresQuery } from '../../../lib/backup-storage'
import { operationSuccess } from '../../../lib/operation-end'

export const practiceStorageKey = ['practice-storage']

export function usePracticeStorage(org: string) {
  const queryClient = useQueryClient()
  const install = async (cluster: string) => {
    const body = { package: 'object-store', name: 'backups', cluster }
    const request = { path: { org }, body, idempotencyKey: newIdempotencyKey() }
    const started = await api.post('/organizations/{org}/services/', request)
    return (await operationSuccess(started, 'The object store was not installed')).subject.id ?? ''
  }
  return useMutation({
    mutationKey: practiceStorageKey,
    mutationFn: async (cluster: string) => {
      const stores = await queryClient.fetchQuery({ ...objectStoresQuery(org), staleTime: 0 })
      const service = stores.results.find((one) => one.cluster.id === cluster)?.id ?? (await install(cluster))
      await api.post('/organizations/{org}/backup-storage/', { path: { org }, body: { service, is_moved: false } })
    },
    onSuccess: () => queryClient.invalidateQueries({ queryKey: ['org', org, 'backup-storage'] }),
  })
}
