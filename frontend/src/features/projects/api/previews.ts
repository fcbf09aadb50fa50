/** The previews of an environment: their settings, the pull requests, and the permission for a fork. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api, type Input, type Output } from '../../../api/client'
import { saveForm } from '../../../lib/save-form'

const route = '/environments/{id}/previews/'
export type Previews = Output<'get', typeof route>
export type Preview = Previews['results'][number]
export type CopyOptions = Previews['options']

export const previewsQuery = (id: string) =>
  queryOptions({
    queryKey: ['environment', id, 'previews'],
    queryFn: ({ signal }) => api.get(route, { path: { id }, signal }),
    refetchInterval: ({ state }) => (state.data?.enabled ? 10_000 : false), // a pull request that waits sends no event
  })

export const settingsOf = ({ enabled, limit, hours, fork_variables, options }: Previews) => ({
  enabled,
  limit,
  hours,
  fork_variables,
  ...options,
})

export function useSavePreviews(id: string, opened: Previews) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (body: Input<'put', typeof route>['body']) =>
      saveForm('put', route, {
        path: { id },
        body,
        opened: settingsOf(opened),
        wanted: { ...body, token: undefined, variables: undefined, secret_variables: undefined },
        fieldsOf: settingsOf,
      }),
    onSuccess: (saved) => queryClient.setQueryData(previewsQuery(id).queryKey, saved),
    gcTime: 0,
  })
}

export function useAllow({ id, commit }: Preview) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (trusted: boolean) => api.post('/previews/{id}/allow/', { path: { id }, body: { commit, trusted } }),
    onSettled: () => queryClient.invalidateQueries({ queryKey: ['environment'] }),
  })
}
