/** The organization's backup storage. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../api/client'
import type { TryBackupStorageRequest } from '../api/types'
import { operationSuccess } from './operation-end'

export const storageTexts = {
  none: 'There is no backup storage',
  simulated: 'There is no backup storage. A practice cluster simulates its backups, but a real cluster needs it',
  purpose: 'The backups of the organization go here. New services with volumes are backed up from the start.',
  ownerSets: 'An owner sets the backup storage once, for the whole organization.',
  sameCluster: 'It serves only its own cluster, and is lost with it.',
  role: 'It must trust the OIDC provider of each cluster, for the audience anywhere-backups.',
  trial: 'A job there writes, reads and deletes one object before the storage is saved.',
  works: (cluster: string) => `The backup storage is set, and was tested from ${cluster}.`,
  unchecked: 'The backup storage is set. It was not checked from a cluster.',
  lostPortal: 'Optional. With it, the services of that portal are listed under Backups, and can be restored.',
  recovered: (count: number, left: number) =>
    `Services with recovered backups: ${count}.${left ? ' Some are left out: see the operation under Activity.' : ''}`,
  recoveryKey: 'Keep it outside the portal: if the portal is lost, only this key opens the backups.',
}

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

type Given = TryBackupStorageRequest & { skipsCheck: boolean; recovery_key?: string }

/** Resolves to a sentence about the result. */
export function useSetBackupStorage(org: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: async ({ skipsCheck, recovery_key, ...body }: Given) => {
      if (recovery_key) {
        const request = { path: { org }, body: { ...body, recovery_key: recovery_key.trim() } }
        const started = await api.post('/organizations/{org}/backup-storage/recovery/', request)
        const { result } = await operationSuccess(started, 'The backups were not recovered')
        const { recovered, left } = result as { recovered: string[]; left: string[] }
        return storageTexts.recovered(recovered.length, left.length)
      }
      if (skipsCheck) {
        await api.post('/organizations/{org}/backup-storage/', { path: { org }, body })
        return storageTexts.unchecked
      }
      const started = await api.post('/organizations/{org}/backup-storage/trial/', { path: { org }, body })
      const { result } = await operationSuccess(started, 'The backup storage was not set')
      const { checked_from } = result as { checked_from: string }
      return checked_from ? storageTexts.works(checked_from) : storageTexts.unchecked
    },
    onSuccess: () => {
      void queryClient.invalidateQueries({ queryKey: ['org', org] })
      void queryClient.invalidateQueries({ queryKey: ['service'] })
    },
  })
}
