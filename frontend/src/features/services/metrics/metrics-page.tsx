/** A service's metrics: panels on one time axis, refreshed while the page is visible, and its alert rules. */
import './metrics.css'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { MetricMark, Metrics, Service } from '../../../api/types'
import { Button } from '../../../components/button'
import { MonitoringState } from '../../../components/monitoring-state'
import { RangeChoice } from '../../../components/range-choice'
import { QueryView, SkeletonCard } from '../../../components/states'
import { TextWithTimes } from '../../../components/time'
import { spanQuery, type TimeSpan } from '../../../lib/time-span'
import { metricsQuery } from '../api/get-metrics'
import { AlertRulesCard } from '../components/alert-rules-card'
import { ReportsCard } from '../reports/reports-card'
import { useService } from '../use-service'
import { CurrentUsageCard } from './components/current-usage-card'
import { MarksCard } from './components/marks-card'
import { PanelGrid } from './components/panel-grid'
import { HintNote } from './hint-note'
import { metricTexts } from './rules/texts'
import { hasPlots, pollInterval } from './rules/view'

/** The view in the URL; each change adds a history entry. */
function useView(): { view: TimeSpan; choose: (view: TimeSpan) => void } {
  const { range, from, to } = useSearch({ from: '/app/o/$org/services/$id/metrics' })
  const navigate = useNavigate()
  return {
    view: { range, from, to },
    choose: (view) => void navigate({ to: '.', search: { ...view }, resetScroll: false }),
  }
}

/** The last response with plots, kept while monitoring is temporarily unreachable. */
function useLastPlots(metrics: Metrics, key: string): Metrics | null {
  const [last, setLast] = useState<{ key: string; metrics: Metrics } | null>(null)
  if (hasPlots(metrics) && (last?.metrics !== metrics || last.key !== key)) setLast({ key, metrics })
  if (hasPlots(metrics)) return metrics
  return metrics.state === 'unreachable' && last?.key === key ? last.metrics : null
}

interface Shown {
  service: Service
  org: string
  view: TimeSpan
  choose: (view: TimeSpan) => void
}

function Plots({ metrics, service, org, view, choose }: Shown & { metrics: Metrics }): ReactElement {
  const navigate = useNavigate()
  const onOpen = ({ operation, time }: MetricMark) =>
    operation
      ? void navigate({ to: '/o/$org/operations/$id', params: { org, id: operation } })
      : void navigate({
          to: '/o/$org/services/$id/activity',
          params: { org, id: service.id },
          search: { at: new Date(time * 1000).toISOString() },
        })
  return (
    <>
      <PanelGrid metrics={metrics} view={view} choose={choose} onOpen={onOpen} />
      <MarksCard marks={metrics.marks} org={org} service={service.id} />
    </>
  )
}

/** Why there are no plots and what to do, with the figures that are still available. */
function NoPlots({
  metrics,
  service,
  org,
  onRetry,
}: Pick<Shown, 'service' | 'org'> & { metrics: Metrics; onRetry: () => void }): ReactElement {
  const { state, detail, now } = metrics
  const titles: Record<Metrics['state'], string> = {
    not_installed: metricTexts.notInstalled,
    no_data: metricTexts.noData,
    unreachable: metricTexts.unreachable,
    ready: 'No panels',
    simulated: 'No panels',
  }
  return (
    <div className="split">
      <section className="card" aria-labelledby="no-plots">
        <header>
          <h2 id="no-plots">{titles[state]}</h2>
        </header>
        <div className="pad stack" style={{ '--gap': 'var(--aw-3)' }}>
          {state === 'not_installed' ? (
            <MonitoringState cluster={service.cluster.id} org={org} isPractice={service.cluster.is_practice} />
          ) : (
            <p className="dim">
              <TextWithTimes text={detail} />
            </p>
          )}
          {state === 'unreachable' && (
            <div className="row">
              <Button onClick={onRetry}>Retry</Button>
            </div>
          )}
        </div>
      </section>
      <CurrentUsageCard now={now} />
    </div>
  )
}

/** Plots, or why there are none. */
function Answer({ metrics, onRetry, ...shown }: Shown & { metrics: Metrics; onRetry: () => void }): ReactElement {
  const plots = useLastPlots(metrics, JSON.stringify(shown.view))
  if (!plots) return <NoPlots metrics={metrics} service={shown.service} org={shown.org} onRetry={onRetry} />
  return (
    <>
      {plots !== metrics && (
        <div className="strip" role="status">
          <p className="grow">
            {metricTexts.retrying} <TextWithTimes text={metrics.detail} />
          </p>
        </div>
      )}
      {metrics.state === 'simulated' && <p className="note small">{metrics.detail}</p>}
      <Plots metrics={plots} {...shown} />
    </>
  )
}

function MetricsTab({ service, org }: { service: Service; org: string }): ReactElement {
  const { view, choose } = useView()
  const query = useQuery({
    ...metricsQuery(service.id, spanQuery(view)),
    placeholderData: keepPreviousData,
    refetchInterval: ({ state }) => pollInterval(view, state.data?.state, state.data?.step),
  })
  const isOld = query.isPlaceholderData
  return (
    <>
      <RangeChoice view={view} choose={choose} />
      <QueryView query={query} what="metrics" skeleton={<Waiting />}>
        {(metrics) => (
          <div className={`stack${isOld ? ' dimmed' : ''}`} aria-busy={isOld}>
            <HintNote hint={metrics.hint} />
            <Answer
              metrics={metrics}
              service={service}
              org={org}
              view={view}
              choose={choose}
              onRetry={() => void query.refetch()}
            />
          </div>
        )}
      </QueryView>
      {!query.isPending && <ReportsCard service={service.id} isPractice={service.cluster.is_practice} />}
      {!query.isPending && <AlertRulesCard service={service} org={org} />}
    </>
  )
}

const Waiting = (): ReactElement => (
  <div className="panels">
    {Array.from({ length: 6 }, (_, index) => (
      <SkeletonCard key={index} lines={6} />
    ))}
  </div>
)

export function MetricsPage(): ReactElement {
  const { service, org } = useService()
  return <MetricsTab key={service.id} service={service} org={org} />
}
