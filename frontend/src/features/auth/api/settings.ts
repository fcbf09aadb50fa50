/** The sign-in settings of an organization or, where `org` is '', of the portal. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api, type Input, type Output } from '../../../api/client'
import { saveForm } from '../../../lib/save-form'
import { sessionQuery } from '../../../lib/session'

const ofPortal = '/admin/authentication/'
const ofOrganization = '/organizations/{org}/authentication/'

export type SignOnSettings = Output<'get', typeof ofPortal>
export type SettingsChange = NonNullable<
  Input<'patch', typeof ofPortal>['body'] & Input<'patch', typeof ofOrganization>['body']
>
export interface SettingsProps {
  org: string
  settings: SignOnSettings
}

export const settingsQuery = (org: string) =>
  queryOptions({
    queryKey: ['authentication', org],
    queryFn: ({ signal }) => (org ? api.get(ofOrganization, { path: { org }, signal }) : api.get(ofPortal, { signal })),
  })

export function useChangeSettings({ org, settings: opened }: SettingsProps) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (body: SettingsChange) =>
      org
        ? saveForm('patch', ofOrganization, { path: { org }, body, opened })
        : saveForm('patch', ofPortal, { body, opened }),
    onSuccess: (changed) => {
      queryClient.setQueryData(settingsQuery(org).queryKey, changed)
      void queryClient.invalidateQueries(sessionQuery)
    },
  })
}
