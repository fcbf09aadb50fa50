/** Every operation of the organization, newest first. */
import '../../styles/ops.css'
import { useInfiniteQuery } from '@tanstack/react-query'
import { Link, useNavigate, useParams, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Operation } from '../../api/types'
import { Button, ButtonLink } from '../../components/button'
import { ProblemPanel } from '../../components/problem-panel'
import { Empty, Loading, SkeletonCard } from '../../components/states'
import { Duration, TimeAgo } from '../../components/time'
import { OperationBadge } from '../../components/verdict'
import { useLastError } from '../../lib/last-error'
import { isFinal, operationLabel, progressSentence } from '../../lib/operations'
import { summaryDetail } from '../../lib/summary'
import { operationsQuery } from './api/list-operations'
import { ActivityHead } from './components/activity-head'
import { activityTexts } from './rules/texts'

const filters = [
  { state: undefined, label: 'All' },
  { state: 'running', label: 'Running' },
  { state: 'failed', label: 'Failed' },
  { state: 'succeeded', label: 'Done' },
  { state: 'cancelled', label: 'Cancelled' },
]

function Row({ operation, org }: { operation: Operation; org: string }): ReactElement {
  const over = isFinal(operation.state)
  return (
    <tr>
      <td>
        <div className="who">
          <span className="t">
            <Link to="/o/$org/operations/$id" params={{ org, id: operation.id }}>
              {operationLabel(operation)} {operation.subject.name}
            </Link>
            <small>
              {[
                operation.kind === 'procedure' ? '' : summaryDetail(operation.summary),
                operation.requested_by ?? 'Anywhere',
              ]
                .filter(Boolean)
                .join(' · ')}
            </small>
          </span>
        </div>
      </td>
      <td>
        <OperationBadge state={operation.state} />
        <div className="small dim">{over ? (operation.error?.title ?? '') : progressSentence(operation)}</div>
      </td>
      <td data-l="Duration" className="num">
        {operation.started_at ? <Duration from={operation.started_at} to={operation.finished_at} /> : '–'}
      </td>
      <td data-l="Started" className="right">
        <TimeAgo at={operation.created_at} />
      </td>
    </tr>
  )
}

export function OperationsPage(): ReactElement {
  const { org } = useParams({ from: '/app/o/$org/activity/operations' })
  const search = useSearch({ from: '/app/o/$org/activity/operations' })
  const navigate = useNavigate()
  const query = useInfiniteQuery(operationsQuery(org, search))
  const error = useLastError(query)
  const rows = query.data?.pages.flatMap((page) => page.results) ?? []
  const choose = (state: string | undefined) =>
    void navigate({ to: '/o/$org/activity/operations', params: { org }, search: { ...search, state } })
  return (
    <>
      <ActivityHead org={org} />
      <div className="chips line" role="group" aria-label="State">
        {filters.map((filter) => (
          <button
            key={filter.label}
            type="button"
            className="chip"
            aria-pressed={search.state === filter.state}
            onClick={() => choose(filter.state)}
          >
            {filter.label}
          </button>
        ))}
        {search.cluster && (
          <button
            type="button"
            className="chip"
            aria-pressed
            onClick={() => void navigate({ to: '.', search: { ...search, cluster: undefined } })}
          >
            Cluster: {search.cluster}
          </button>
        )}
      </div>
      {error !== null && !query.data && <ProblemPanel problem={error} onRetry={() => void query.refetch()} />}
      {query.isPending && error === null && (
        <Loading what="operations" onRetry={() => void query.refetch()}>
          <SkeletonCard lines={8} />
        </Loading>
      )}
      {query.data &&
        rows.length === 0 &&
        (search.state || search.kind || search.cluster ? (
          <section className="card">
            <Empty
              title={activityTexts.noOperationMatches}
              action={
                <Button
                  onClick={() => void navigate({ to: '/o/$org/activity/operations', params: { org }, search: {} })}
                >
                  Clear filters
                </Button>
              }
            >
              Other filters may show more.
            </Empty>
          </section>
        ) : (
          <section className="card">
            <Empty
              title={activityTexts.noOperations}
              action={
                <ButtonLink variant="main" to="/o/$org/catalogue" params={{ org }}>
                  Open the catalogue
                </ButtonLink>
              }
            >
              Installing a service or connecting a cluster is an operation: its steps, times and log are kept here.
            </Empty>
          </section>
        ))}
      {rows.length > 0 && (
        <section className="card">
          <table className="flat">
            <thead>
              <tr>
                <th>Operation</th>
                <th>State</th>
                <th>Duration</th>
                <th className="right">Started</th>
              </tr>
            </thead>
            <tbody>
              {rows.map((operation) => (
                <Row key={operation.id} operation={operation} org={org} />
              ))}
            </tbody>
          </table>
          {query.hasNextPage && (
            <div className="pad">
              <Button busy={query.isFetchingNextPage} onClick={() => void query.fetchNextPage()}>
                Show earlier
              </Button>
            </div>
          )}
        </section>
      )}
    </>
  )
}
