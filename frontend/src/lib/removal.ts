/** What an uninstall deletes and what it leaves, asked for before the click. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'
import type { Removal } from '../api/types'

/** Read again each time a dialog opens: what is listed is what will happen. */
export const removalQuery = (noun: 'services' | 'stacks', id: string) =>
  queryOptions({
    queryKey: ['removal', noun, id],
    queryFn: ({ signal }) => api.get<Removal>(`${noun}/${id}/uninstall/`, { signal }),
    staleTime: 0,
    gcTime: 0,
  })

export interface RemovalOutcome {
  title: string
  items: Removal['deleted']
}

/** The objects by what becomes of them; what holds data goes with it only when that is chosen. */
export function removalOutcomes(removal: Removal, deleteData: boolean): RemovalOutcome[] {
  const gone = deleteData ? [...removal.data, ...removal.deleted] : removal.deleted
  const kept = deleteData ? removal.kept : [...removal.data, ...removal.kept]
  return [
    { title: 'Deleted', items: gone },
    { title: 'Kept', items: kept },
  ].filter((fate) => fate.items.length > 0)
}
