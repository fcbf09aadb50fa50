/** The audit trail of an organization, newest first, paginated. */
import { infiniteQueryOptions } from '@tanstack/react-query'
import { api, nextCursor } from '../../../api/client'
import { valuesOf } from '../../../lib/service-filters'
import type { ActivityFilters } from '../rules/filters'

export const auditQuery = (org: string, { q, actor, subject }: ActivityFilters) =>
  infiniteQueryOptions({
    queryKey: ['org', org, 'audit', { q, actor, subject }],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/organizations/{org}/audit/', {
        path: { org },
        query: { q: q ? [q] : [], actor: valuesOf(actor), subject: valuesOf(subject), cursor },
        signal,
      }),
    initialPageParam: '',
    getNextPageParam: nextCursor,
  })
