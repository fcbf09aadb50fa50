/** Uninstalls; the data is kept unless its deletion is confirmed by typing the name. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject, serviceQuery } from '../../../lib/subjects'

export function useUninstallService(service: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({
      seen,
      ...body
    }: {
      delete_data: boolean
      delete_data_later?: boolean
      confirm?: string
      force?: boolean
      forget?: boolean
      skip_backup?: boolean
      seen: number
    }) => api.post('/services/{id}/uninstall/', { path: { id: service }, body, seen }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}

/** Deletes what an uninstalled service kept. */
export function useDeleteData({ id, name }: { id: string; name: string }) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: () => api.post('/services/{id}/delete-data/', { path: { id }, body: { confirm: name } }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}

export function useDeletionProtection(id: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (enabled: boolean) =>
      api.post('/services/{id}/deletion-protection/', { path: { id }, body: { enabled } }),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: serviceQuery(id).queryKey }),
  })
}
