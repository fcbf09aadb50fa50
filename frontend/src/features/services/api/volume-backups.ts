/** The backups of a service's volumes, and their state for all services. */
import { infiniteQueryOptions, queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api, nextCursor } from '../../../api/client'
import type { BackupHooksRequest, RestoreBackupRequest } from '../../../api/types'
import { isActive } from '../../../lib/operations'

export const volumeBackupsQuery = (id: string) =>
  queryOptions({
    queryKey: ['service', id, 'volume-backups'],
    queryFn: ({ signal }) => api.get('/services/{id}/volume-backups/', { path: { id }, signal }),
    refetchInterval: ({ state }) => (isActive(state.data?.operation ?? null) ? 2000 : 30_000),
  })

export const backupSummariesQuery = (org: string) =>
  infiniteQueryOptions({
    queryKey: ['org', org, 'backups'],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/organizations/{org}/backups/', { path: { org }, query: { cursor }, signal }),
    initialPageParam: '',
    getNextPageParam: nextCursor,
  })

export const revealRecoveryKey = async (org: string) =>
  (await api.post('/organizations/{org}/backup-storage/recovery-key/', { path: { org } })).recovery_key

export function useSetSchedule(id: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (schedule: string) =>
      api.post('/services/{id}/volume-backups/schedule/', { path: { id }, body: { enabled: true, schedule } }),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: ['service', id] }),
  })
}

export const backupHooksQuery = (id: string) =>
  queryOptions({
    queryKey: ['service', id, 'backup-hooks'],
    queryFn: ({ signal }) => api.get('/services/{id}/volume-backups/hooks/', { path: { id }, signal }),
    gcTime: 0, // the form starts from it
  })

/** Null removes the hooks. */
export function useSetHooks(id: string) {
  return useMutation({
    mutationFn: async (body: BackupHooksRequest | null) => {
      if (body) await api.post('/services/{id}/volume-backups/hooks/', { path: { id }, body })
      else await api.delete('/services/{id}/volume-backups/hooks/', { path: { id } })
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

export const restorePlanQuery = (id: string, body: { cluster: string; at?: string }) =>
  queryOptions({
    queryKey: ['service', id, 'restore-plan', body],
    queryFn: ({ signal }) => api.post('/services/{id}/volume-backups/restore/plan/', { path: { id }, body, signal }),
    gcTime: 0,
  })

export function useRestoreBackup(id: string) {
  return useMutation({
    mutationFn: (body: RestoreBackupRequest) =>
      api.post('/services/{id}/volume-backups/restore/', { path: { id }, body }),
  })
}

/** The browser itself fetches the file, so that it is never in memory; a refusal is asked for first. */
export async function downloadData(id: string): Promise<void> {
  await api.get('/services/{id}/volume-backups/download/', { path: { id }, query: { check: true } })
  Object.assign(document.createElement('a'), {
    href: `/api/v1/services/${id}/volume-backups/download/`,
    download: '',
  }).click()
}
