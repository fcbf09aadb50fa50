/** Resources that this tab is removing. The removal event may arrive while their page is still open. */
import type { QueryClient, QueryKey } from '@tanstack/react-query'

/** Options for a removal mutation; it leaves the cache as soon as its dialog unmounts. */
export const removalOf = (thing: readonly [kind: string, id: string]) => ({
  mutationKey: ['remove', ...thing],
  gcTime: 0,
})

/** Whether a query is for a resource being removed; refetching it would return 404. */
export const isBeingRemoved = (queryClient: QueryClient, [kind, id]: QueryKey): boolean =>
  queryClient
    .getMutationCache()
    .findAll({ mutationKey: ['remove', kind, id], exact: true })
    .some(({ state }) => state.status !== 'error')
