/** The Activity page: the audit trail, searched and filtered on the server. */
import '../../styles/ops.css'
import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useParams, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { AuditEntry } from '../../api/types'
import { Button } from '../../components/button'
import { FilterMenu } from '../../components/filter-menu'
import { Icon } from '../../components/icon'
import { PageHead } from '../../components/page'
import { ProblemPanel } from '../../components/problem-panel'
import { SearchField } from '../../components/search-field'
import { Empty, Loading, SkeletonCard } from '../../components/states'
import { useNow } from '../../components/time'
import { clock, fullTime } from '../../lib/format'
import { useLastError } from '../../lib/last-error'
import { membersQuery } from '../../lib/members'
import { joinValues, valuesOf } from '../../lib/service-filters'
import { auditQuery } from './api/list-audit'
import { type ActivityFilters, subjects } from './rules/filters'
import { type ActivityLine, actionIcon, actionText, byDay, dayTitle, detailText, operationOf } from './rules/sentence'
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

function Entry({ line, org }: { line: ActivityLine; org: string }): ReactElement {
  const { entry, times, since, actor } = line
  const detail = detailText(entry.detail)
  const operation = operationOf(entry.detail)
  return (
    <li>
      <time dateTime={entry.at} title={fullTime(entry.at)}>
        {clock(entry.at).slice(0, 5)}
      </time>
      <Icon name={actionIcon(entry.action)} />
      <div className="entry-sentence">
        <span className="break grow">
          {operation ? (
            <Link to="/o/$org/operations/$id" params={{ org, id: operation }} title="Open the operation">
              {actionText(entry.action)}
            </Link>
          ) : (
            actionText(entry.action)
          )}{' '}
          <Subject entry={entry} org={org} />
          {detail && <span className="dim"> {detail}</span>}
          {times > 1 && (
            <>
              {' '}
              <span className="tag num" title={`First at ${fullTime(since)}`}>
                {times} times
              </span>
            </>
          )}
        </span>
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
  const filtered = Object.values(filters).some(Boolean)
  const go = (search: ActivityFilters) =>
    void navigate({ to: '/o/$org/activity', params: { org }, search, replace: true })
  return (
    <>
      <PageHead title="Activity" lead="Who did what and when. Secrets are never recorded." />
      {(filtered || entries.length > 0) && <Filters org={org} filters={filters} go={go} />}
      {error !== null && !query.data && <ProblemPanel problem={error} onRetry={() => void query.refetch()} />}
      {query.isPending && error === null && (
        <Loading what="the activity" onRetry={() => void query.refetch()}>
          <SkeletonCard lines={8} />
        </Loading>
      )}
      {query.data && entries.length === 0 && (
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
      {byDay(entries).map((day) => (
        <section className="card" key={day.key} aria-label={dayTitle(day.key, now)}>
          <header>
            <h2>{dayTitle(day.key, now)}</h2>
          </header>
          <div className="pad">
            <ol className="time">
              {day.lines.map((line) => (
                <Entry key={line.entry.id} line={line} org={org} />
              ))}
            </ol>
          </div>
        </section>
      ))}
      {query.hasNextPage && (
        <div>
          <Button busy={query.isFetchingNextPage} onClick={() => void query.fetchNextPage()}>
            Show earlier
          </Button>
        </div>
      )}
    </>
  )
}
