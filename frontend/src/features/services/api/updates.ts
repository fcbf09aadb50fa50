/** A service's update policy: notify only, or install automatically. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Updates, UpdateWindow } from '../../../api/types'
import { saveForm } from '../../../lib/save-form'

interface Choice {
  automatic: boolean
  window: UpdateWindow | null
  level?: NonNullable<Updates['level']>
  watch_minutes?: number
}

export const updatesQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'updates'],
    queryFn: ({ signal }) => api.get('/services/{id}/updates/', { path: { id: service }, signal }),
    // No event announces what a policy observes.
    refetchInterval: ({ state }) => (state.data?.policy ? 10_000 : false),
  })

export function useChooseUpdates(service: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (form: { opened: Updates; body: Choice }) =>
      saveForm('post', '/services/{id}/updates/', { path: { id: service }, ...form }),
    onSuccess: (updates) => queryClient.setQueryData(updatesQuery(service).queryKey, updates),
  })
}
