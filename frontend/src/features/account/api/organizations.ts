/** Creates an organization owned by the user, and updates its settings. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Organization } from '../../../api/types'
import { saveForm } from '../../../lib/save-form'
import { sessionQuery } from '../../../lib/session'

export const organizationQuery = (org: string) =>
  queryOptions({
    queryKey: ['organization', org],
    queryFn: ({ signal }) => api.get('/organizations/{org}/', { path: { org }, signal }),
  })

export const changeOrganization = (
  opened: Organization,
  body: Partial<Pick<Organization, 'name' | 'consoles' | 'needs_second_person'>>,
) => saveForm('patch', '/organizations/{org}/', { path: { org: opened.slug }, opened, body })

export function useCreateOrganization() {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (name: string) => api.post('/organizations/', { body: { name } }),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: sessionQuery.queryKey }),
  })
}
