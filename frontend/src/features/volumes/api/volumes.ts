/** The volumes that were kept, and deleting one. */
import { infiniteQueryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api, nextPath } from '../../../api/client'
import type { Operation, Page, Volume } from '../../../api/types'
import { invalidateSubject } from '../../../lib/subjects'

export const volumesQuery = (org: string) =>
  infiniteQueryOptions({
    queryKey: ['org', org, 'volumes'],
    queryFn: ({ pageParam, signal }) => api.get<Page<Volume>>(pageParam || `organizations/${org}/volumes/`, { signal }),
    initialPageParam: '',
    getNextPageParam: (last) => nextPath(last.next) ?? undefined,
  })

export function useDeleteVolume(volume: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (confirm: string) => api.post<Operation>(`volumes/${volume}/delete/`, { confirm }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
