/** The guided upgrade to another major version: the offer, its check, and its three steps. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Service } from '../../../api/types'
import { waitForResult } from '../../../lib/preflight'
import { invalidateSubject } from '../../../lib/subjects'

export type UpgradeStep = 'upgrade' | 'rollback' | 'finish'

export const majorUpgradeQuery = (id: string, seen: number) =>
  queryOptions({
    queryKey: ['service', id, 'major-upgrade', seen],
    queryFn: ({ signal }) => api.get('/services/{id}/major-upgrade/', { path: { id }, signal }),
  })

export const upgradeCheckQuery = (id: string) =>
  queryOptions({
    queryKey: ['upgrade-check', id],
    queryFn: async ({ signal }) =>
      waitForResult<{ blockers: string[] }>(
        await api.post('/services/{id}/major-upgrade/check/', { path: { id }, signal }),
        signal,
      ),
    retry: false,
    staleTime: Infinity,
    gcTime: 0,
  })

export function useUpgradeStep({ id, name }: Service, step: UpgradeStep) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (seen: number) =>
      step === 'upgrade'
        ? api.post('/services/{id}/major-upgrade/', { path: { id }, seen })
        : api.post(`/services/{id}/major-upgrade/${step}/`, { path: { id }, body: { confirm: name }, seen }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
