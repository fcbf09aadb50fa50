/** The revisions of a service, and the one to which a failed operation is rolled back. */
import { queryOptions, useQuery } from '@tanstack/react-query'
import { api } from '../api/client'
import type { Operation } from '../api/types'

/** Newest first. */
export const historyQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'history'],
    queryFn: async ({ signal }) =>
      (await api.get('/services/{id}/history/', { path: { id: service }, signal })).results,
  })

/** The revision that its remedy names; if the operation was never applied, the one that still runs. */
export function useRollbackTarget({ subject, error, applied }: Operation): number | undefined {
  const remedy = error?.next.find(({ action }) => action === 'rollback')
  const enabled = subject.type === 'service' && remedy !== undefined && remedy.revision === undefined && !applied
  const { data } = useQuery({ ...historyQuery(subject.id ?? ''), enabled })
  return enabled ? data?.find(({ status }) => status === 'current')?.revision : remedy?.revision
}
