/** The chart repositories available to an organization. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Repository, RepositoryReport } from '../../../api/types'
import { operationEnd } from '../../../lib/operation-end'
import { saveForm, withSecrets } from '../../../lib/save-form'

export const repositoriesQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'repositories'],
    queryFn: async ({ signal }) =>
      (await api.get('/organizations/{org}/repositories/', { path: { org }, query: { limit: 200 }, signal })).results,
  })

export const suggestionsQuery = queryOptions({
  queryKey: ['repository-suggestions'],
  queryFn: ({ signal }) => api.get('/repositories/suggestions/', { signal }),
  staleTime: Infinity,
})

/** The request body to add or change a repository; an omitted password is kept. */
export interface RepositoryDraft {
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
      mutationFn: (draft: RepositoryDraft & { name: string }) =>
        api.post('/organizations/{org}/repositories/', { path: { org }, body: draft }),
      onSuccess: changed,
    }),
    change: useMutation({
      mutationFn: (form: { opened: Repository; body: RepositoryDraft }) =>
        saveForm('patch', '/repositories/{id}/', { path: { id: form.opened.id }, ...withSecrets(form) }),
      onSuccess: changed,
    }),
    /** Resolves when the operation ends, to its report; null if it failed. */
    refresh: useMutation({
      mutationFn: async ({ id, accept = false }: { id: string; accept?: boolean }) => {
        const started = await api.post('/repositories/{id}/refresh/', {
          path: { id },
          body: { accept_removals: accept },
        })
        return (await operationEnd(started)).result as RepositoryReport | null
      },
      onSettled: changed,
    }),
    remove: useMutation({
      mutationFn: (id: string) => api.delete('/repositories/{id}/', { path: { id } }),
      onSuccess: changed,
    }),
  }
}
