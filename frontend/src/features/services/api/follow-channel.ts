/** The channels of a package, and the one that a service follows. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api, errorMessage } from '../../../api/client'
import { toast } from '../../../components/toasts'
import { packageAddress } from '../../../lib/packages'
import { saveForm } from '../../../lib/save-form'
import { serviceQuery } from '../../../lib/subjects'

export const channelsQuery = (reference: string) =>
  queryOptions({
    queryKey: ['packages', 'channels', reference],
    queryFn: ({ signal }) => {
      const { route, path } = packageAddress(reference)
      return api.get(`${route}channels/`, { path, signal })
    },
  })

/** "" means no channel. Changes are sent in order. */
export function useFollowChannel(id: string) {
  const queryClient = useQueryClient()
  return useMutation({
    scope: { id: `channel of ${id}` },
    mutationFn: ({ channel, before }: { channel: string; before: string }) =>
      saveForm('post', '/services/{id}/channel/', { path: { id }, opened: { channel: before }, body: { channel } }),
    // Handled here, since Undo in a toast may be clicked after leaving the page.
    onError: (error) => toast(`The channel was not changed. ${errorMessage(error)}`),
    onSettled: () => queryClient.invalidateQueries({ queryKey: serviceQuery(id).queryKey }),
  })
}
