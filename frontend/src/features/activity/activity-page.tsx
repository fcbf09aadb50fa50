/** The Activity page: the audit trail, searched and filtered on the server, with the states of its operations. */
import '../../styles/ops.css'
import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { useNavigate, useParams, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { apiUrl } from '../../api/client'
import type { OperationState } from '../../api/types'
import { Button } from '../../components/button'
import { FilterMenu } from '../../components/filter-menu'
import { ProblemPanel } from '../../components/problem-panel'
import { SearchField } from '../../components/search-field'
import { Empty, Loading, SkeletonCard } from '../../components/states'
import { useLastError } from '../../lib/last-error'
import { membersQuery } from '../../lib/members'
import { joinValues, valuesOf } from '../../lib/service-filters'
import { auditParameters, auditQuery } from './api/list-audit'
import { operationsQuery } from './api/list-operations'
import { ActivityHead } from './components/activity-head'
import { AuditDays, ExportLink } from './components/audit-entries'
import { type ActivityFilters, subjects } from './rules/filters'
import { activityTexts } from './rules/texts'

function Filters({
  org,
  filters,
  go,
}: {
  org: string
  filters: ActivityFilters
  go: (filters: ActivityFilters) => void
}): ReactElement {
  const people = useQuery({ ...membersQuery(org), staleTime: 60_000 }).data ?? []
  return (
    <div className="row list-filters">
      <SearchField
        label="Search the activity"
        placeholder="Service, person or action"
        value={filters.q ?? ''}
        onChange={(q) => go({ ...filters, q: q || undefined })}
      />
      <FilterMenu
        label="Person"
        options={people.map(({ email, name }) => ({ value: email, label: name || email }))}
        chosen={valuesOf(filters.actor)}
        onChange={(values) => go({ ...filters, actor: joinValues(values) })}
      />
      <FilterMenu
        label="Subject"
        options={subjects}
        chosen={valuesOf(filters.subject)}
        onChange={(values) => go({ ...filters, subject: joinValues(values) })}
      />
      <ExportLink
        href={apiUrl('/organizations/{org}/audit/export/', { path: { org }, query: auditParameters(filters) })}
      />
    </div>
  )
}

export function ActivityPage(): ReactElement {
  const { org } = useParams({ from: '/app/o/$org/activity' })
  const filters = useSearch({ from: '/app/o/$org/activity' })
  const navigate = useNavigate()
  const query = useInfiniteQuery(auditQuery(org, filters))
  const error = useLastError(query)
  const entries = query.data?.pages.flatMap((page) => page.results) ?? []
  const operations = useInfiniteQuery(operationsQuery(org, {}))
  const states = new Map<string | null, OperationState>(
    operations.data?.pages.flatMap((page) => page.results.map(({ id, state }) => [id, state])),
  )
  const showEarlier = () => void Promise.all([query.fetchNextPage(), operations.fetchNextPage()])
  const filtered = Object.values(filters).some(Boolean)
  const go = (search: ActivityFilters) =>
    void navigate({ to: '/o/$org/activity', params: { org }, search, replace: true })
  return (
    <>
      <ActivityHead org={org} />
      {(filtered || entries.length > 0) && <Filters org={org} filters={filters} go={go} />}
      {error !== null && !query.data && <ProblemPanel problem={error} onRetry={() => void query.refetch()} />}
      {(query.isPending || operations.isLoading) && error === null && (
        <Loading what="the activity" onRetry={() => void query.refetch()}>
          <SkeletonCard lines={8} />
        </Loading>
      )}
      {query.data && !operations.isLoading && entries.length === 0 && (
        <section className="card">
          {filtered ? (
            <Empty
              title={activityTexts.noMatch(filters.q)}
              action={<Button onClick={() => go({})}>Clear filters</Button>}
            >
              Other filters may show more.
            </Empty>
          ) : (
            <Empty title={activityTexts.empty}>Installs, changes and access to credentials are recorded here.</Empty>
          )}
        </section>
      )}
      {!operations.isLoading && <AuditDays entries={entries} org={org} states={states} />}
      {query.hasNextPage && (
        <div>
          <Button busy={query.isFetchingNextPage} onClick={showEarlier}>
            Show earlier
          </Button>
        </div>
      )}
    </>
  )
}
