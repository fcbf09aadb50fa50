/** Things that this tab is removing. The event of a removal may come while their page is still open. */
import type { QueryClient, QueryKey } from '@tanstack/react-query'

/** Options of the mutation that removes a thing; it is forgotten as soon as its dialog is gone. */
export const removalOf = (thing: readonly [kind: string, id: string]) => ({
  mutationKey: ['remove', ...thing],
  gcTime: 0,
})

/** Whether an answer is of a thing that is being removed: to ask for it again would end in 404. */
export const isBeingRemoved = (queryClient: QueryClient, [kind, id]: QueryKey): boolean =>
  queryClient
    .getMutationCache()
    .findAll({ mutationKey: ['remove', kind, id], exact: true })
    .some(({ state }) => state.status !== 'error')
