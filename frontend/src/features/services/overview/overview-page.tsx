/** A service's overview: where to reach it, its state, how it is protected, usage, pods and the last events. */
import { useQuery } from '@tanstack/react-query'
import { Link, Navigate } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Service, TimelineEntry } from '../../../api/types'
import { NeedsRealCluster } from '../../../components/needs-real-cluster'
import { QueryView, Skeleton, SkeletonCard } from '../../../components/states'
import { Moment, useNow } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { pagesQuery } from '../../../lib/service-pages'
import { absenceText, isApp, isNotInstalled } from '../../../lib/services'
import { useMayChange } from '../../../lib/session'
import { connectionQuery } from '../api/get-connection'
import { timelineQuery } from '../api/get-timeline'
import { AddressRow } from '../components/addresses'
import { AlertLine } from '../components/alert-line'
import { Credentials } from '../components/credentials'
import { TopologyCard } from '../components/topology-card'
import { endpointLines } from '../rules/connect'
import { availabilityText, hasCrashed, healthView, isJustDown } from '../rules/facts'
import { serviceTexts } from '../rules/texts'
import { EntryIcon, EntryTitle } from '../timeline/components/entry-list'
import { useService } from '../use-service'
import { AppCard } from './app-card'
import { RequestCard, SignOffNotes, TrafficCard } from './model-cards'
import { ProtectionLine } from './protection-line'
import { Usage, VolumeNote } from './usage'

const lastEvents = 5

/** Routine cluster events and passing states of health are left to the Activity tab. */
const isNotable = ({ kind, severity, verdict }: TimelineEntry): boolean =>
  kind === 'event' ? severity !== 'info' : !(kind === 'health' && (verdict === 'progressing' || verdict === 'unknown'))

function State({ service, org }: { service: Service; org: string }): ReactElement {
  const now = useNow()
  const view = healthView(service, now)
  return (
    <section className={`card state v-${view.verdict}`} aria-labelledby="state">
      <header>
        <h2 id="state">Current state</h2>
      </header>
      <div className="pad stack" style={{ '--gap': 'var(--aw-1)' }}>
        <p role="status">
          <Verdict verdict={view.verdict}>{absenceText(service)}</Verdict>{' '}
          <span className="small dim">{view.since}</span>
        </p>
        <p className="small break">{view.text}</p>
        {hasCrashed(service) && (
          <p className="small">
            <Link to="/o/$org/services/$id/logs" params={{ org, id: service.id }}>
              Show its last log lines
            </Link>
          </p>
        )}
        {service.state === 'present' && service.availability && !isJustDown(service) && (
          <p className="small dim">{availabilityText(service.availability, { at: service.created_at, now })}</p>
        )}
        {service.state === 'present' && <AlertLine service={service} org={org} />}
      </div>
    </section>
  )
}

/** The connection string, and one address: a web page, else one outside the cluster, else the first. */
function MainAddress({ service }: { service: Service }): ReactElement {
  const query = useQuery(connectionQuery(service.id))
  const mayChange = useMayChange()
  return (
    <QueryView query={query} what="the address" skeleton={<SkeletonCard lines={4} />}>
      {({ endpoints, credential_keys, public: known }) => {
        const main =
          endpoints.find(({ url }) => url) ?? endpoints.find(({ scope }) => scope === 'outside') ?? endpoints[0]
        const [line] = endpointLines(main ? [main] : [])
        if (line && !line.url && mayChange && !service.has_model_versions && credential_keys.includes('uri'))
          return (
            <Credentials title="Connection" service={service.id} keys={['uri']} open={known}>
              <AddressRow line={line} />
            </Credentials>
          )
        const none = service.health.verdict === 'healthy' ? serviceTexts.noAddress : 'It has no address at the moment.'
        return (
          <section className="card" aria-labelledby="connection">
            <header>
              <h2 id="connection">{service.has_model_versions ? 'Endpoint' : 'Connection'}</h2>
            </header>
            {line ? <AddressRow line={line} /> : <p className="pad dim">{none}</p>}
          </section>
        )
      }}
    </QueryView>
  )
}

function LastEvents({ service, org }: { service: Service; org: string }): ReactElement {
  const query = useQuery(timelineQuery(service.id, { range: '7d' }))
  return (
    <section className="card" aria-labelledby="last-events">
      <header>
        <h2 id="last-events">Recent events</h2>
        <Link className="end small" to="/o/$org/services/$id/activity" params={{ org, id: service.id }}>
          All activity
        </Link>
      </header>
      <div className="pad">
        <QueryView
          query={query}
          what="the events"
          skeleton={<Skeleton height="6rem" />}
          isEmpty={({ entries }) => !entries.some(isNotable)}
          empty={<p className="dim">{serviceTexts.noRecentEvents}</p>}
        >
          {({ entries }) => (
            <ol className="time">
              {entries
                .filter(isNotable)
                .slice(0, lastEvents)
                .map((entry) => (
                  <li key={entry.id}>
                    <Moment at={entry.at} />
                    <EntryIcon entry={entry} />
                    <div>
                      <EntryTitle entry={entry} org={org} />
                    </div>
                  </li>
                ))}
            </ol>
          )}
        </QueryView>
      </div>
    </section>
  )
}

export function OverviewPage(): ReactElement {
  const { service, org } = useService()
  const isInCluster = service.state === 'present' && !isNotInstalled(service)
  const isModel = isInCluster && service.has_model_versions
  const pages = useQuery({ ...pagesQuery(service.id), enabled: isInCluster && service.cluster.is_practice }).data
  if (service.is_job) return <Navigate to="/o/$org/services/$id/runs" params={{ org, id: service.id }} search replace />
  return (
    <>
      {service.cluster.is_practice && Boolean(pages?.results.length) && (
        <NeedsRealCluster className="note small">
          On a practice cluster, <b>Open</b> shows a placeholder instead of the web UI.
        </NeedsRealCluster>
      )}
      {isModel && <SignOffNotes service={service} org={org} />}
      <div className={isInCluster ? 'split summary' : undefined}>
        {isInCluster && (isApp(service) ? <AppCard service={service} org={org} /> : <MainAddress service={service} />)}
        <State service={service} org={org} />
      </div>
      {isModel && (
        <div className="split summary">
          <RequestCard service={service} org={org} />
          <TrafficCard service={service} />
        </div>
      )}
      {isInCluster && (
        <>
          <VolumeNote service={service} org={org} />
          <ProtectionLine service={service} org={org} />
          <Usage service={service} org={org} />
        </>
      )}
      <div className="split">
        <TopologyCard service={service} org={org} />
        <LastEvents service={service} org={org} />
      </div>
    </>
  )
}
