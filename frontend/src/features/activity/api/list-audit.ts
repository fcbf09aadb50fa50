/** The audit trail of an organization or of the portal, newest first, paginated. */
import { infiniteQueryOptions } from '@tanstack/react-query'
import { api, nextCursor } from '../../../api/client'
import { valuesOf } from '../../../lib/service-filters'
import type { ActivityFilters } from '../rules/filters'

export const auditParameters = ({ q, actor, subject }: ActivityFilters) => ({
  q: q ? [q] : [],
  actor: valuesOf(actor),
  subject: valuesOf(subject),
})

export const auditQuery = (org: string, { q, actor, subject }: ActivityFilters) =>
  infiniteQueryOptions({
    queryKey: ['org', org, 'audit', { q, actor, subject }],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/organizations/{org}/audit/', {
        path: { org },
        query: { ...auditParameters({ q, actor, subject }), cursor },
        signal,
      }),
    initialPageParam: '',
    getNextPageParam: nextCursor,
  })

export const portalAuditQuery = (filters: ActivityFilters) =>
  infiniteQueryOptions({
    queryKey: ['admin', 'audit', filters],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/admin/audit/', { query: { ...auditParameters(filters), cursor }, signal }),
    initialPageParam: '',
    getNextPageParam: nextCursor,
  })
