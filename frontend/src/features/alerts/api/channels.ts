/** The channels of an organization: only owners may see them. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Channel, ChannelKind, Page } from '../../../api/types'
import { saveForm, withSecrets } from '../../../lib/save-form'

export const channelsQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'channels'],
    queryFn: async ({ signal }) =>
      (await api.get<Page<Channel>>(`organizations/${org}/channels/`, { query: { limit: 200 }, signal })).results,
  })

export const channelKindsQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'channel-kinds'],
    queryFn: ({ signal }) => api.get<ChannelKind[]>(`organizations/${org}/channel-kinds/`, { signal }),
    staleTime: 60_000,
  })

/** The request body to add or change a channel; an omitted secret is kept. */
export type ChannelDraft = Pick<
  Channel,
  'name' | 'settings' | 'severities' | 'clusters' | 'packages' | 'labels' | 'quiet_hours'
> & { kind?: Channel['kind'] }

export function useChannels(org: string) {
  const queryClient = useQueryClient()
  const done = { onSuccess: () => queryClient.invalidateQueries({ queryKey: channelsQuery(org).queryKey }) }
  return {
    add: useMutation({
      mutationFn: (draft: ChannelDraft) => api.post<Channel>(`organizations/${org}/channels/`, draft),
      ...done,
    }),
    edit: useMutation({
      mutationFn: (form: { opened: Channel; body: ChannelDraft | Pick<Channel, 'enabled'> }) =>
        saveForm<Channel>('patch', `channels/${form.opened.id}/`, withSecrets(form)),
      ...done,
    }),
    remove: useMutation({ mutationFn: (id: string) => api.delete<void>(`channels/${id}/`), ...done }),
    test: useMutation({
      mutationFn: (id: string) => api.post<{ delivered: boolean; detail: string }>(`channels/${id}/test/`),
      onSettled: done.onSuccess,
    }),
  }
}
