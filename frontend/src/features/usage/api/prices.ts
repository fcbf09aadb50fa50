/** Setting and removing prices. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { PriceDraft } from '../../../api/types'
import { pricesQuery } from '../../../lib/prices'

export function usePrices(provider: string, name: string) {
  const queryClient = useQueryClient()
  const route = '/providers/{provider}/packages/{name}/prices/'
  const onSuccess = () => queryClient.invalidateQueries({ queryKey: pricesQuery(provider, name).queryKey })
  return {
    set: useMutation({
      mutationFn: (draft: PriceDraft) => api.post(route, { path: { provider, name }, body: draft }),
      onSuccess,
    }),
    remove: useMutation({
      mutationFn: (id: string) => api.delete(`${route}{id}/`, { path: { provider, name, id } }),
      onSuccess,
    }),
  }
}
