/** The Inbox: what waits for a decision; open alerts by severity; then muted, then resolved. */
import '../../styles/ops.css'
import './alerts.css'
import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { useNavigate, useParams, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Alert } from '../../api/types'
import { Button, ButtonLink } from '../../components/button'
import { ProblemPanel } from '../../components/problem-panel'
import { Empty, Loading, SkeletonCard } from '../../components/states'
import { alertsQuery, mutesQuery } from '../../lib/alerts'
import { useLastError } from '../../lib/last-error'
import { totalsQuery } from '../../lib/services'
import { useMayOperate, useRole } from '../../lib/session'
import { sharedTexts } from '../../lib/texts'
import { overviewQuery } from '../home'
import { channelsQuery } from './api/channels'
import { AlertFiltersRow } from './components/alert-filters'
import { InboxHead } from './components/inbox-head'
import { MutesCard } from './components/mutes-card'
import { OpenAlerts } from './components/open-alerts'
import { ResolvedAlerts } from './components/resolved-alerts'
import { WaitingCard } from './components/waiting-card'
import { type AlertFilters, alertQueryOf } from './rules/filters'
import { alertTexts } from './rules/texts'

/** The alerts that only announce what the card of decisions lists. */
const decisions = ['approval.waiting', 'model.waiting']

/** The channels that currently get messages; `names` is null for users who may not see channels. */
function useWorkingChannels(org: string): { names: string[] | null; isLoading: boolean } {
  const { data, isLoading } = useQuery({ ...channelsQuery(org), enabled: useRole() === 'owner' })
  return { names: data ? data.filter((channel) => channel.enabled).map((channel) => channel.name) : null, isLoading }
}

/** Shown when nobody would be notified of a failure. */
function NoChannel({ org }: { org: string }): ReactElement {
  return (
    <section className="note v-degraded">
      <p className="grow">No notifications are sent for these alerts.</p>
      <ButtonLink small to="/o/$org/settings/channels" params={{ org }}>
        Add a channel
      </ButtonLink>
    </section>
  )
}

function NoAlerts({ org, channels }: { org: string; channels: string[] | null }): ReactElement {
  const nobody = channels?.length === 0
  return (
    <section className="card">
      <Empty
        title={sharedTexts.allRunning}
        action={
          nobody && (
            <ButtonLink variant="main" to="/o/$org/settings/channels" params={{ org }} search={{ add: true }}>
              Add a channel
            </ButtonLink>
          )
        }
      >
        {nobody
          ? 'Failures do not send notifications yet.'
          : channels
            ? alertTexts.sentTo(channels)
            : 'Failures of services and clusters appear here.'}
      </Empty>
    </section>
  )
}

export function AlertsPage(): ReactElement {
  const { org } = useParams({ from: '/app/o/$org/inbox' })
  const filters = useSearch({ from: '/app/o/$org/inbox' })
  const navigate = useNavigate()
  const mayAct = useMayOperate()
  const { names: channels, isLoading } = useWorkingChannels(org)
  const mutes = useQuery(mutesQuery(org))
  const clusters = useQuery(totalsQuery(org)).data?.clusters ?? []
  const open = useInfiniteQuery(alertsQuery(org, alertQueryOf(filters, 'open')))
  const resolved = useInfiniteQuery(alertsQuery(org, alertQueryOf(filters, 'resolved')))
  const openError = useLastError(open)
  const resolvedError = useLastError(resolved)
  const error = open.data ? (resolved.data ? null : resolvedError) : openError
  const retry = () => void Promise.all([open.refetch(), resolved.refetch()])
  const rowsOf = (query: typeof open): Alert[] => query.data?.pages.flatMap((page) => page.results) ?? []
  const overview = useQuery(overviewQuery(org))
  const waiting = overview.data?.waiting ?? []
  const filtered = Object.values(filters).some(Boolean)
  const hasCard = !filtered && overview.data !== undefined
  const openAlerts = rowsOf(open).filter(({ code }) => !(hasCard && decisions.includes(code)))
  const past = rowsOf(resolved)
  // Wait for all queries before rendering, to avoid layout shift.
  const ready =
    open.data !== undefined && resolved.data !== undefined && !isLoading && !mutes.isLoading && !overview.isLoading
  const names = new Map([
    ...clusters.map(({ id, name }) => [id, name] as const),
    ...[...openAlerts, ...past].flatMap(({ service }) => (service ? [[service.id, service.name] as const] : [])),
  ])
  const go = (search: AlertFilters) => void navigate({ to: '/o/$org/inbox', params: { org }, search, replace: true })
  const more = (query: typeof open, label: string) =>
    query.hasNextPage && (
      <Button busy={query.isFetchingNextPage} onClick={() => void query.fetchNextPage()}>
        {label}
      </Button>
    )
  return (
    <>
      <InboxHead org={org} />
      {ready && !filtered && <WaitingCard items={waiting} />}
      {(filtered || openAlerts.length + past.length > 0) && (
        <AlertFiltersRow filters={filters} clusters={clusters} nameOf={(id) => names.get(id)} go={go} />
      )}
      {error !== null && <ProblemPanel problem={error} onRetry={retry} />}
      {!ready && error === null && (
        <Loading what="the alerts" onRetry={retry}>
          <SkeletonCard lines={5} />
          <SkeletonCard lines={4} />
        </Loading>
      )}
      {ready && (
        <>
          {channels?.length === 0 && openAlerts.length > 0 && <NoChannel org={org} />}
          {openAlerts.length > 0 && (
            <OpenAlerts
              key={JSON.stringify(filters)}
              org={org}
              alerts={openAlerts}
              mayAct={mayAct}
              more={more(open, 'Show more')}
            />
          )}
          {openAlerts.length === 0 && !filtered && <NoAlerts org={org} channels={channels} />}
          {openAlerts.length === 0 && filtered && (
            <section className="card">
              <Empty title="No open alert matches" action={<Button onClick={() => go({})}>Clear filters</Button>} />
            </section>
          )}
          <MutesCard org={org} mutes={mutes.data ?? []} mayAct={mayAct} nameOf={(id) => names.get(id)} />
          {past.length > 0 && <ResolvedAlerts org={org} alerts={past} more={more(resolved, 'Show earlier')} />}
        </>
      )}
      {!mayAct && openAlerts.length > 0 && <p className="small faint">{alertTexts.whoMayAct}</p>}
    </>
  )
}
