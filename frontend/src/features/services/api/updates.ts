/** Whether a service is only told of updates, or installs them by itself. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Updates, UpdateWindow } from '../../../api/types'

export const updatesQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'updates'],
    queryFn: ({ signal }) => api.get<Updates>(`services/${service}/updates/`, { signal }),
  })

export function useChooseUpdates(service: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (choice: { automatic: boolean; window: UpdateWindow | null }) =>
      api.post<Updates>(`services/${service}/updates/`, choice),
    onSuccess: (updates) => queryClient.setQueryData(updatesQuery(service).queryKey, updates),
  })
}
