/** How a service is protected, its backups, and restoring one as a new service. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Service, Values } from '../../../api/types'
import { referenceOf } from '../../../lib/packages'
import { invalidateSubject } from '../../../lib/subjects'

export const protectionQuery = (id: string) =>
  queryOptions({
    queryKey: ['service', id, 'protection'],
    queryFn: ({ signal }) => api.get('/services/{id}/protection/', { path: { id }, signal }),
  })

export const backupsQuery = (id: string) =>
  queryOptions({
    queryKey: ['service', id, 'backups'],
    queryFn: ({ signal }) => api.get('/services/{id}/backups/', { path: { id }, signal }),
  })

/** Installs the same package beside the service: in its namespace, its bindings have the same names. */
export function useRestoreAsNew(service: Service, org: string) {
  const queryClient = useQueryClient()
  const same = {
    package: referenceOf(service.package),
    version: service.version,
    plan: service.plan || undefined,
    cluster: service.cluster.id,
    namespace: service.namespace,
  }
  return useMutation({
    mutationFn: (own: { name: string; values: Values }) =>
      api.post('/organizations/{org}/services/', { path: { org }, body: { ...same, ...own } }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
