/** A provider's incidents, and what it tells its customers about them. */
import { infiniteQueryOptions, queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api, nextCursor, type Output } from '../../../api/client'
import type { Incident, IncidentUpdate } from '../../../api/types'
import { byUrgency } from '../rules/management'

/** All pages are read, since the most urgent incident may be the oldest. */
export const openIncidentsQuery = (slug: string) =>
  queryOptions({
    queryKey: ['provider', slug, 'incidents', 'open'],
    queryFn: async ({ signal }) => {
      const incidents: Incident[] = []
      for (let cursor: string | null = ''; cursor !== null;) {
        const page: Output<'get', '/providers/{slug}/incidents/'> = await api.get('/providers/{slug}/incidents/', {
          path: { slug },
          query: { open: true, limit: 200, cursor },
          signal,
        })
        incidents.push(...page.results)
        cursor = nextCursor(page)
      }
      return incidents.sort(byUrgency)
    },
  })

export const incidentsQuery = (slug: string) =>
  infiniteQueryOptions({
    queryKey: ['provider', slug, 'incidents'],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/providers/{slug}/incidents/', { path: { slug }, query: { limit: 10, cursor }, signal }),
    initialPageParam: '',
    getNextPageParam: (page) => nextCursor(page),
    select: ({ pages }) => pages.flatMap((page) => page.results),
  })

export function useIncidentUpdate(slug: string, id: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (body: Pick<IncidentUpdate, 'kind' | 'text'>) =>
      api.post('/providers/{slug}/incidents/{id}/updates/', { path: { slug, id }, body }),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: ['provider', slug, 'incidents'] }),
  })
}
