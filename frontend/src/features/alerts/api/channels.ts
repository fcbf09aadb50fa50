/** The channels of an organization: only owners may see them. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Channel } from '../../../api/types'
import { saveForm, withSecrets } from '../../../lib/save-form'

export const channelsQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'channels'],
    queryFn: async ({ signal }) =>
      (await api.get('/organizations/{org}/channels/', { path: { org }, query: { limit: 200 }, signal })).results,
  })

export const channelKindsQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'channel-kinds'],
    queryFn: ({ signal }) => api.get('/organizations/{org}/channel-kinds/', { path: { org }, signal }),
    staleTime: 60_000,
  })

/** The request body to add or change a channel; an omitted secret is kept. */
export type ChannelDraft = Pick<
  Channel,
  'name' | 'settings' | 'severities' | 'clusters' | 'packages' | 'labels' | 'quiet_hours'
>

export function useChannels(org: string) {
  const queryClient = useQueryClient()
  const done = { onSuccess: () => queryClient.invalidateQueries({ queryKey: channelsQuery(org).queryKey }) }
  return {
    add: useMutation({
      mutationFn: (draft: ChannelDraft & Pick<Channel, 'kind'>) =>
        api.post('/organizations/{org}/channels/', { path: { org }, body: draft }),
      ...done,
    }),
    edit: useMutation({
      mutationFn: (form: { opened: Channel; body: ChannelDraft | Pick<Channel, 'enabled'> }) =>
        saveForm('patch', '/channels/{id}/', { path: { id: form.opened.id }, ...withSecrets(form) }),
      ...done,
    }),
    remove: useMutation({ mutationFn: (id: string) => api.delete('/channels/{id}/', { path: { id } }), ...done }),
    test: useMutation({
      mutationFn: (id: string) => api.post('/channels/{id}/test/', { path: { id } }),
      onSettled: done.onSuccess,
    }),
  }
}
