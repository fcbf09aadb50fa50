/** What an uninstall deletes and keeps, fetched before confirming. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'
import type { Removal } from '../api/types'

/** Refetched each time a dialog opens, so that the list matches what will happen. */
export const removalQuery = (noun: 'services' | 'stacks', id: string) =>
  queryOptions({
    queryKey: ['removal', noun, id],
    queryFn: ({ signal }) => api.get(`/${noun}/{id}/uninstall/`, { path: { id }, signal }),
    staleTime: 0,
    gcTime: 0,
  })

export interface RemovalOutcome {
  title: string
  items: Removal['deleted']
}

/** The objects by outcome; those that hold data are deleted only if that is selected. */
export function removalOutcomes(removal: Removal, deleteData: boolean): RemovalOutcome[] {
  const gone = deleteData ? [...removal.data, ...removal.deleted] : removal.deleted
  const kept = deleteData ? removal.kept : [...removal.data, ...removal.kept]
  return [
    { title: 'Deleted', items: gone },
    { title: 'Retained', items: kept },
  ].filter((fate) => fate.items.length > 0)
}
