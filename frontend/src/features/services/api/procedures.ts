/** A service's procedures: listing and running them. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { invalidateSubject } from '../../../lib/subjects'

export const proceduresQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'procedures'],
    queryFn: ({ signal }) => api.get('/services/{id}/procedures/', { path: { id: service }, signal }),
    staleTime: 60_000,
  })

export function useRunProcedure(service: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ name, seen }: { name: string; seen: number }) =>
      api.post('/services/{id}/procedures/{name}/', { path: { id: service, name }, seen }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
