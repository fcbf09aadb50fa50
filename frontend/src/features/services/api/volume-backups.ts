/** The backups of a service's volumes, and the organization's backup storage. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { BackupStorageRequest, RestoreBackupRequest } from '../../../api/types'
import { isActive } from '../../../lib/operations'

export const volumeBackupsQuery = (id: string) =>
  queryOptions({
    queryKey: ['service', id, 'volume-backups'],
    queryFn: ({ signal }) => api.get('/services/{id}/volume-backups/', { path: { id }, signal }),
    refetchInterval: ({ state }) => (isActive(state.data?.operation ?? null) ? 2000 : 30_000),
  })

export const backupStorageQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'backup-storage'],
    queryFn: ({ signal }) => api.get('/organizations/{org}/backup-storage/', { path: { org }, signal }),
  })

export const objectStoresQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'services', 'object-stores'],
    queryFn: ({ signal }) =>
      api.get('/organizations/{org}/services/summaries/', {
        path: { org },
        query: { package: ['object-store'], limit: 200 },
        signal,
      }),
  })

export const revealRecoveryKey = async (org: string) =>
  (await api.post('/organizations/{org}/backup-storage/recovery-key/', { path: { org } })).recovery_key

export function useSetBackupStorage(org: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (body: BackupStorageRequest) =>
      api.post('/organizations/{org}/backup-storage/', { path: { org }, body }),
    onSuccess: (storage) => {
      queryClient.setQueryData(backupStorageQuery(org).queryKey, storage)
      void queryClient.invalidateQueries({ queryKey: ['service'] })
    },
  })
}

export type BackupAction = 'back-up' | 'drill' | 'turn-on' | 'turn-off'

export function useBackupAction(id: string) {
  const queryClient = useQueryClient()
  const path = { id }
  return useMutation({
    mutationFn: async (action: BackupAction) => {
      if (action === 'turn-on' || action === 'turn-off')
        await api.post('/services/{id}/volume-backups/schedule/', { path, body: { enabled: action === 'turn-on' } })
      if (action === 'turn-on' || action === 'back-up') await api.post('/services/{id}/volume-backups/', { path })
      if (action === 'drill') await api.post('/services/{id}/volume-backups/drill/', { path })
    },
    onSettled: () => queryClient.invalidateQueries({ queryKey: ['service', id] }),
  })
}

export function useRestoreBackup(id: string) {
  return useMutation({
    mutationFn: (body: RestoreBackupRequest) =>
      api.post('/services/{id}/volume-backups/restore/', { path: { id }, body }),
  })
}
