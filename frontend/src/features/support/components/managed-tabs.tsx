/** The tabs of a managed service's page. */
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { ManagedServiceDetail } from '../../../api/types'
import { Button } from '../../../components/button'
import { ProblemPanel } from '../../../components/problem-panel'
import { RangeChoice } from '../../../components/range-choice'
import { QueryView } from '../../../components/states'
import { Since, TextWithTimes, TimeAgo } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { spanQuery, type TimeSpan } from '../../../lib/time-span'
import { availabilityText, CurrentUsageCard, hasPlots, PanelGrid, pollInterval } from '../../services'
import { type GrantPath, managedLogsQuery, managedMetricsQuery } from '../api/managed'
import { ActionsCard } from './actions-card'
import { LogLines, PodTable } from './diagnostics'
import { LimitList } from './limits'
import { TitledCard } from './titled-card'

export function OverviewTab({ service }: { service: ManagedServiceDetail }): ReactElement {
  const { status, availability, backups, limits, choices } = service
  const isJustDown = service.verdict === 'failed' && availability.down_seconds === 0
  return (
    <div className="split">
      <div className="stack">
        <TitledCard title="Current state">
          <div className="pad stack" style={{ '--gap': 'var(--aw-2)' }}>
            <p>
              <Verdict verdict={service.verdict} /> {service.since && <Since at={service.since} />}
            </p>
            {status.reason && (
              <p className="break">
                <TextWithTimes text={status.reason} />
              </p>
            )}
            {!isJustDown && <p className="small dim">{availabilityText(availability)}</p>}
            {service.availability_target !== null && (
              <p className="small dim">The availability target is {service.availability_target} %.</p>
            )}
            <p className="small dim">
              {backups.state === 'on' ? 'Scheduled backups are on.' : 'No backups are scheduled.'}
              {backups.last_at && (
                <>
                  {' '}
                  The last backup was taken <TimeAgo at={backups.last_at} />.
                </>
              )}
            </p>
          </div>
        </TitledCard>
        <TitledCard title="Pods">
          <PodTable workloads={status.objects.workloads} />
        </TitledCard>
        <ActionsCard actions={service.actions} />
      </div>
      <TitledCard title="The customer’s limits">
        <div className="pad stack">
          <LimitList limits={{ ...limits, window: choices.window }} withoutWindow="At any time" />
          <p className="small dim break">
            {service.organization_name} sees each of your actions, and what you have viewed.
          </p>
        </div>
      </TitledCard>
    </div>
  )
}

export function LogsTab({ path }: { path: GrantPath }): ReactElement {
  const [isPrevious, setPrevious] = useState(false)
  const query = useQuery(managedLogsQuery(path, isPrevious))
  return (
    <>
      <div className="row">
        <Button small busy={query.isFetching} onClick={() => void query.refetch()}>
          Refresh
        </Button>
        <label className="row">
          <input type="checkbox" checked={isPrevious} onChange={(event) => setPrevious(event.target.checked)} />
          <span>Before the last restart</span>
        </label>
        <span className="small dim">The last 1000 lines, with secrets masked.</span>
      </div>
      {query.isRefetchError && <ProblemPanel problem={query.error} alert />}
      <QueryView query={query} what="the logs">
        {({ lines }) => <LogLines lines={lines} />}
      </QueryView>
    </>
  )
}

export function MetricsTab({ path }: { path: GrantPath }): ReactElement {
  const view = useSearch({ from: '/app/p/$provider/managed/$grant' })
  const navigate = useNavigate({ from: '/p/$provider/managed/$grant' })
  const choose = (span: TimeSpan) => void navigate({ search: { ...span, tab: 'metrics' }, resetScroll: false })
  const query = useQuery({
    ...managedMetricsQuery(path, spanQuery(view)),
    placeholderData: keepPreviousData,
    refetchInterval: ({ state }) => pollInterval(view, state.data?.state, state.data?.step),
  })
  return (
    <>
      <RangeChoice view={view} choose={choose} />
      <QueryView query={query} what="metrics">
        {(metrics) => (
          <div className={`stack${query.isPlaceholderData ? ' dimmed' : ''}`}>
            {metrics.detail && <p className="note">{metrics.detail}</p>}
            {hasPlots(metrics) ? (
              <PanelGrid
                metrics={metrics}
                view={view}
                choose={choose}
                onOpen={() => void navigate({ search: { tab: 'events' } })}
              />
            ) : (
              <CurrentUsageCard now={metrics.now} />
            )}
          </div>
        )}
      </QueryView>
    </>
  )
}
