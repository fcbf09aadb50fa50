/** The audit trail of an organization, newest first, paginated. */
import { infiniteQueryOptions } from '@tanstack/react-query'
import { api, nextPath } from '../../../api/client'
import type { AuditEntry, Page } from '../../../api/types'
import { valuesOf } from '../../../lib/service-filters'
import type { ActivityFilters } from '../rules/filters'

export const auditQuery = (org: string, { q, actor, subject }: ActivityFilters) =>
  infiniteQueryOptions({
    queryKey: ['org', org, 'audit', { q, actor, subject }],
    queryFn: ({ pageParam, signal }) =>
      pageParam === null
        ? api.get<Page<AuditEntry>>(`organizations/${org}/audit/`, {
            query: { q, actor: valuesOf(actor), subject: valuesOf(subject) },
            signal,
          })
        : api.get<Page<AuditEntry>>(pageParam, { signal }),
    initialPageParam: null as string | null,
    getNextPageParam: (last) => nextPath(last.next),
  })
