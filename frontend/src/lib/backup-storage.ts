/** The organization's backup storage. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../api/client'
import type { BackupStorageRequest } from '../api/types'

export const storageTexts = {
  none: 'There is no backup storage',
  purpose: 'The backups of the organization go here. New services with volumes are backed up from the start.',
  ownerSets: 'An owner sets the backup storage once, for the whole organization.',
  sameCluster: 'It serves only its own cluster, and is lost with it.',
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
