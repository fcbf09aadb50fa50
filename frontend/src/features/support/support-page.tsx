/** For providers: support requests with the details that they share, all incidents, and the managed services. */
import '../../styles/ops.css'
import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { useParams } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { asProblem } from '../../api/client'
import type { ShownService, SupportRequest } from '../../api/types'
import { Button } from '../../components/button'
import { PageHead } from '../../components/page'
import { ProblemPanel } from '../../components/problem-panel'
import { Empty, QueryView, ShowMore, SkeletonCard } from '../../components/states'
import { Moment, TextWithTimes, TimeAgo } from '../../components/time'
import { Verdict } from '../../components/verdict'
import { incidentsQuery } from './api/incidents'
import { providerSupportQuery, shownLogsQuery, shownServiceQuery, useMessage } from './api/support'
import { Conversation } from './components/conversation'
import { EventTable, LogLines } from './components/diagnostics'
import { IncidentRow } from './components/incident-row'
import { ManagedServices } from './components/managed-services'
import { TitledCard } from './components/titled-card'
import { supportTexts } from './rules/texts'

function Status({ shown }: { shown: ShownService }): ReactElement {
  const workloads = shown.objects.workloads as { kind: string; name: string; ready: number; desired: number }[]
  return (
    <div className="stack">
      <p>
        <Verdict verdict={shown.verdict} /> <TextWithTimes text={shown.reason} />{' '}
        <span className="small dim">
          {shown.version}
          {shown.plan && `, plan ${shown.plan}`}
          {shown.kubernetes && `, Kubernetes ${shown.kubernetes}`}
        </span>
      </p>
      <ul className="bound small">
        {workloads.map((each) => (
          <li key={`${each.kind}/${each.name}`}>
            {each.kind} {each.name}: {each.ready} of {each.desired} ready
          </li>
        ))}
      </ul>
      <EventTable events={shown.events} />
    </div>
  )
}

function Request({ provider, request }: { provider: string; request: SupportRequest }): ReactElement {
  const status = useQuery(shownServiceQuery(provider, request.id))
  const logs = useQuery(shownLogsQuery(provider, request.id))
  const send = useMessage({ id: request.id, provider }, providerSupportQuery(provider).queryKey)
  const refused = status.error ?? logs.error
  return (
    <section className="card" aria-label={`${request.package_title} of ${request.organization_name}`}>
      <header>
        <h2>
          {request.package_title} {request.version}
        </h2>
        <span className="faint small">
          {request.organization_name}, asked <TimeAgo at={request.created_at} />
          {request.is_open ? (
            <>
              , access until <Moment at={request.expires_at} />
            </>
          ) : (
            ', ended'
          )}
        </span>
      </header>
      <div className="pad stack">
        <Conversation request={request} send={send} />
        {request.is_open && (
          <div className="row">
            <Button small busy={status.isFetching} onClick={() => void status.refetch()}>
              {status.data ? 'Refresh' : 'View the service'}
            </Button>
            {request.shows_logs && (
              <Button small busy={logs.isFetching} onClick={() => void logs.refetch()}>
                View the logs
              </Button>
            )}
            <span className="small dim">{request.organization_name} sees each access.</span>
          </div>
        )}
        {refused ? <ProblemPanel problem={asProblem(refused)} alert /> : null}
        {status.data && <Status shown={status.data} />}
        {logs.data && <LogLines lines={logs.data.lines} />}
      </div>
    </section>
  )
}

export function SupportPage(): ReactElement {
  const { provider } = useParams({ from: '/app/p/$provider/support' })
  const query = useQuery(providerSupportQuery(provider))
  const incidents = useInfiniteQuery(incidentsQuery(provider))
  return (
    <>
      <PageHead title="Support" lead="Your customers’ requests, incidents and managed services." />
      <QueryView
        query={query}
        what="the support requests"
        skeleton={<SkeletonCard lines={5} />}
        isEmpty={(rows) => rows.length === 0}
        empty={
          <section className="card">
            <Empty title="No support requests">
              People request support from their service’s page. Your organization gets an alert.
            </Empty>
          </section>
        }
      >
        {(rows) => rows.map((request) => <Request key={request.id} provider={provider} request={request} />)}
      </QueryView>
      {/* Each part waits for those above it, to avoid layout shift. */}
      {!query.isPending && (
        <QueryView query={incidents} what="the incidents">
          {(rows) => (
            <TitledCard title="Incidents">
              {rows.length === 0 && <p className="pad dim">{supportTexts.noIncidents}</p>}
              <ul>
                {rows.map((incident) => (
                  <IncidentRow key={incident.id} provider={provider} incident={incident} />
                ))}
              </ul>
              <ShowMore query={incidents} />
            </TitledCard>
          )}
        </QueryView>
      )}
      {!query.isPending && !incidents.isPending && (
        <TitledCard title="Managed services">
          <div className="pad">
            <ManagedServices provider={provider} />
          </div>
        </TitledCard>
      )}
    </>
  )
}
