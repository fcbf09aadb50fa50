/** The chart repositories available to an organization. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Operation, Page, Repository, RepositoryReport, Suggestion } from '../../../api/types'
import { operationEnd } from '../../../lib/operation-end'
import { saveForm, withSecrets } from '../../../lib/save-form'

export const repositoriesQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'repositories'],
    queryFn: async ({ signal }) =>
      (await api.get<Page<Repository>>(`organizations/${org}/repositories/`, { query: { limit: 200 }, signal }))
        .results,
  })

export const suggestionsQuery = queryOptions({
  queryKey: ['repository-suggestions'],
  queryFn: ({ signal }) => api.get<Suggestion[]>('repositories/suggestions/', { signal }),
  staleTime: Infinity,
})

/** The request body to add or change a repository; an omitted password is kept. */
export interface RepositoryDraft {
  name?: string
  url: string
  user?: string
  password?: string
  mirror?: string
  charts?: string[]
  ca?: string
  plain_http?: boolean
  auth_host?: string
  verification_key?: string
  everybody?: boolean
}

export function useRepositories(org: string) {
  const queryClient = useQueryClient()
  const changed = () => {
    void queryClient.invalidateQueries({ queryKey: ['packages'] })
    return queryClient.invalidateQueries({ queryKey: repositoriesQuery(org).queryKey })
  }
  return {
    add: useMutation({
      mutationFn: (draft: RepositoryDraft) =>
        api.post<Operation<RepositoryReport>>(`organizations/${org}/repositories/`, draft),
      onSuccess: changed,
    }),
    change: useMutation({
      mutationFn: (form: { opened: Repository; body: RepositoryDraft }) =>
        saveForm('patch', `repositories/${form.opened.id}/`, withSecrets(form)),
      onSuccess: changed,
    }),
    /** Resolves when the operation ends, so that its result can be shown. */
    refresh: useMutation({
      mutationFn: async ({ id, accept = false }: { id: string; accept?: boolean }) =>
        operationEnd(
          await api.post<Operation<RepositoryReport>>(`repositories/${id}/refresh/`, { accept_removals: accept }),
        ),
      onSettled: changed,
    }),
    remove: useMutation({ mutationFn: (id: string) => api.delete<void>(`repositories/${id}/`), onSuccess: changed }),
  }
}
