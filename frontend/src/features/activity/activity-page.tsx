/** The Activity page: the audit trail, searched and filtered on the server, with the states of its operations. */
import '../../styles/ops.css'
import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useParams, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { AuditEntry, OperationState } from '../../api/types'
import { Button } from '../../components/button'
import { FilterMenu } from '../../components/filter-menu'
import { Icon } from '../../components/icon'
import { ProblemPanel } from '../../components/problem-panel'
import { SearchField } from '../../components/search-field'
import { Empty, Loading, SkeletonCard } from '../../components/states'
import { useNow } from '../../components/time'
import { OperationBadge } from '../../components/verdict'
import { clock, fullTime } from '../../lib/format'
import { useLastError } from '../../lib/last-error'
import { membersQuery } from '../../lib/members'
import { joinValues, valuesOf } from '../../lib/service-filters'
import { auditQuery } from './api/list-audit'
import { operationsQuery } from './api/list-operations'
import { ActivityHead } from './components/activity-head'
import { type ActivityFilters, subjects } from './rules/filters'
import { type ActivityLine, actionIcon, byDay, dayTitle, operationOf } from './rules/lines'
import { SUBJECT, sentenceOf } from './rules/sentences'
import { activityTexts } from './rules/texts'

function Subject({ entry, org }: { entry: AuditEntry; org: string }): ReactElement {
  const { type, id, name } = entry.subject
  if (id === null) return <b>{name}</b>
  if (type === 'service')
    return (
      <Link to="/o/$org/services/$id" params={{ org, id }}>
        {name}
      </Link>
    )
  if (type === 'stack')
    return (
      <Link to="/o/$org/stacks/$id" params={{ org, id }}>
        {name}
      </Link>
    )
  if (type === 'cluster')
    return (
      <Link to="/o/$org/clusters/$id" params={{ org, id }}>
        {name}
      </Link>
    )
  if (type === 'operation')
    return (
      <Link to="/o/$org/operations/$id" params={{ org, id }}>
        {name || 'an operation'}
      </Link>
    )
  return <b>{name}</b>
}

/** `state` is that of the operation that the entry started, if it is known. */
function Entry({ line, org, state }: { line: ActivityLine; org: string; state?: OperationState }): ReactElement {
  const { entry, times, since, actor } = line
  const [before, after] = sentenceOf(entry).split(SUBJECT)
  const operation = operationOf(entry.detail)
  return (
    <li>
      <time dateTime={entry.at} title={fullTime(entry.at)}>
        {clock(entry.at).slice(0, 5)}
      </time>
      <Icon name={actionIcon(entry.action)} />
      <div className="entry-sentence">
        <span className="break grow">
          {before}
          {after !== undefined && <Subject entry={entry} org={org} />}
          {after}
          {times > 1 && (
            <>
              {' '}
              <span className="tag num" title={`First at ${fullTime(since)}`}>
                {times} times
              </span>
            </>
          )}
        </span>
        {operation && (
          <Link className="small plain-link" to="/o/$org/operations/$id" params={{ org, id: operation }}>
            {state ? <OperationBadge state={state} /> : 'View operation'}
          </Link>
        )}
        {actor && <span className="small dim break">{actor}</span>}
      </div>
    </li>
  )
}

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
    </div>
  )
}

export function ActivityPage(): ReactElement {
  const { org } = useParams({ from: '/app/o/$org/activity' })
  const filters = useSearch({ from: '/app/o/$org/activity' })
  const navigate = useNavigate()
  const now = useNow()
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
      {!operations.isLoading &&
        byDay(entries).map((day) => (
          <section className="card" key={day.key} aria-label={dayTitle(day.key, now)}>
            <header>
              <h2>{dayTitle(day.key, now)}</h2>
            </header>
            <div className="pad">
              <ol className="time">
                {day.lines.map((line) => (
                  <Entry key={line.entry.id} line={line} org={org} state={states.get(operationOf(line.entry.detail))} />
                ))}
              </ol>
            </div>
          </section>
        ))}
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
