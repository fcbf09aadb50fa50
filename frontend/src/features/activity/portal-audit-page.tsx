/** The portal's audit trail, for its administrators. */
import '../../styles/ops.css'
import { useInfiniteQuery } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { apiUrl } from '../../api/client'
import { PageHead } from '../../components/page'
import { SearchField } from '../../components/search-field'
import { Empty, QueryView, ShowMore } from '../../components/states'
import { auditParameters, portalAuditQuery } from './api/list-audit'
import { AuditDays, ExportLink } from './components/audit-entries'
import { activityTexts } from './rules/texts'

export function PortalAuditPage(): ReactElement {
  const { q } = useSearch({ from: '/app/admin/audit' })
  const navigate = useNavigate()
  const query = useInfiniteQuery(portalAuditQuery({ q }))
  return (
    <>
      <PageHead title="Audit trail" lead="Sign-ins, tokens and passwords of all people, and what administrators did." />
      <div className="row list-filters">
        <SearchField
          label="Search the audit trail"
          placeholder="Person, action or IP address"
          value={q ?? ''}
          onChange={(text) => void navigate({ to: '/admin/audit', search: { q: text || undefined }, replace: true })}
        />
        {query.data && <ExportLink href={apiUrl('/admin/audit/export/', { query: auditParameters({ q }) })} />}
      </div>
      <QueryView
        query={query}
        what="the audit trail"
        isEmpty={({ pages }) => !pages[0]?.results.length}
        empty={
          <div className="card">
            <Empty title={q ? activityTexts.noMatch(q) : activityTexts.empty} />
          </div>
        }
      >
        {({ pages }) => <AuditDays entries={pages.flatMap((page) => page.results)} />}
      </QueryView>
      <ShowMore query={query} />
    </>
  )
}
