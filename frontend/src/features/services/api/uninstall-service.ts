/** Uninstalls; the data is kept unless its deletion is confirmed by typing the name. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Operation } from '../../../api/types'
import { invalidateSubject } from '../../../lib/subjects'

export function useUninstallService(service: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({
      seen,
      ...body
    }: {
      delete_data: boolean
      confirm?: string
      force?: boolean
      forget?: boolean
      seen: number
    }) => api.post<Operation>(`services/${service}/uninstall/`, body, { seen }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
