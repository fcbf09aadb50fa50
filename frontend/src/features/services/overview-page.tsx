/** A service's overview: three summary facts, pods, scaling, addresses, recent operations. */
import { useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Service } from '../../api/types'
import { CopyButton } from '../../components/copy-button'
import { Icon } from '../../components/icon'
import { QueryView, Skeleton } from '../../components/states'
import { Moment, useNow } from '../../components/time'
import { Verdict } from '../../components/verdict'
import { absenceText } from '../../lib/services'
import { serviceQuery } from '../../lib/subjects'
import { SupportCard } from '../support'
import { connectionQuery } from './api/get-connection'
import { recentOperationsQuery } from './api/recent-operations'
import { AlertLine } from './components/alert-line'
import { AlertRulesCard } from './components/alert-rules-card'
import { EndpointAddress } from './components/endpoint-address'
import { ScaleCard } from './components/scale-card'
import { TopologyCard } from './components/topology-card'
import { UpdatesCard } from './components/updates-card'
import { UsageCard, VolumeNote } from './components/usage-card'
import { endpointLines } from './rules/connect'
import { desiredText, hasCrashed, healthView } from './rules/facts'
import { costSentence } from './rules/nodes'
import { currentActivity, recentLine } from './rules/recent'
import { serviceTexts } from './rules/texts'

function Facts({ service, org }: { service: Service; org: string }): ReactElement {
  const now = useNow()
  const desired = desiredText(service)
  const costs = costSentence(service.costs)
  const doing = currentActivity(service.operation)
  const view = healthView(service, now)
  return (
    <section className="facts" aria-label="Requested, in progress and current state">
      <div>
        <h2>Requested</h2>
        <p className="big">{desired.big}</p>
        <p className="small dim">{desired.small}</p>
        {costs && <p className="small dim">{costs}</p>}
      </div>
      <div>
        <h2>In progress</h2>
        <p className="big">{doing.big}</p>
        <p className="small dim">{doing.small}</p>
      </div>
      <div className={`seen v-${view.verdict}`}>
        <h2>Current state</h2>
        <p className="big" role="status">
          <Verdict verdict={view.verdict}>{absenceText(service)}</Verdict>{' '}
          <span className="small dim plain-weight">{view.since}</span>
        </p>
        <p className="small break">{view.text}</p>
        {hasCrashed(service) && (
          <p className="small">
            <Link to="/o/$org/services/$id/logs" params={{ org, id: service.id }}>
              Show its last log lines
            </Link>
          </p>
        )}
        {service.state === 'present' && <AlertLine service={service} org={org} />}
      </div>
    </section>
  )
}

function Endpoints({ service, org }: { service: Service; org: string }): ReactElement | null {
  const query = useQuery(connectionQuery(service.id))
  if (service.state !== 'present') return null
  return (
    <section className="card">
      <header>
        <h2>Endpoints</h2>
        <Link className="end small" to="/o/$org/services/$id/connect" params={{ org, id: service.id }}>
          Connect
        </Link>
      </header>
      <div className="pad stack" style={{ '--gap': 'var(--aw-2)' }}>
        <QueryView
          query={query}
          what="the endpoints"
          skeleton={<Skeleton />}
          isEmpty={(connection) => connection.endpoints.length === 0}
          empty={
            <p className="dim">
              {service.health.verdict === 'healthy'
                ? serviceTexts.noAddress
                : 'None yet. They appear when the service is up.'}
            </p>
          }
        >
          {(connection) =>
            endpointLines(connection.endpoints, service.cluster.name).map((line) => (
              <div key={line.key}>
                <div className="row apart">
                  <span className="small faint">{line.title}</span>
                  <CopyButton icon text={line.url || line.address} label={`Copy ${line.url || line.address}`} />
                </div>
                <EndpointAddress line={line} className="addr" />
              </div>
            ))
          }
        </QueryView>
      </div>
    </section>
  )
}

/** Bindings: the services that this one is bound to, and those bound to it. */
function Bindings({ service, org }: { service: Service; org: string }): ReactElement | null {
  const sides = [
    { title: 'Uses', list: service.bound_to ?? [] },
    { title: serviceTexts.usedBy, list: service.bound_by ?? [] },
  ].filter((side) => side.list.length > 0)
  if (sides.length === 0) return null
  return (
    <section className="card">
      <header>
        <h2>Bound services</h2>
      </header>
      <div className="pad stack" style={{ '--gap': 'var(--aw-3)' }}>
        {sides.map((side) => (
          <div key={side.title}>
            <h3 className="small faint">{side.title}</h3>
            <ul className="bound">
              {side.list.map((each) => (
                <li key={each.id}>
                  <Verdict verdict={each.verdict}>
                    <Link to="/o/$org/services/$id" params={{ org, id: each.id }}>
                      {each.name}
                    </Link>
                  </Verdict>{' '}
                  <span className="small dim">{each.title}</span>
                </li>
              ))}
            </ul>
          </div>
        ))}
      </div>
    </section>
  )
}

function RecentOperations({ service, org }: { service: Service; org: string }): ReactElement | null {
  const { data } = useQuery(recentOperationsQuery(org, service.id))
  if (!data || data.results.length === 0) return null
  return (
    <section className="card">
      <header>
        <h2>Recent operations</h2>
        <Link className="end small" to="/o/$org/services/$id/history" params={{ org, id: service.id }}>
          History
        </Link>
      </header>
      <div className="pad">
        <ol className="time">
          {data.results.map((operation) => {
            const line = recentLine(operation)
            return (
              <li key={operation.id}>
                <Moment at={operation.created_at} />
                <Icon name={line.icon} />
                <div>
                  <Link to="/o/$org/operations/$id" params={{ org, id: operation.id }}>
                    {line.text}
                  </Link>
                  {line.detail && <span className="dim"> {line.detail}</span>}
                </div>
              </li>
            )
          })}
        </ol>
      </div>
    </section>
  )
}

export function OverviewPage(): ReactElement | null {
  const { org, id } = useParams({ from: '/app/o/$org/services/$id' })
  const { data: service } = useQuery(serviceQuery(id))
  if (!service) return null
  return (
    <>
      <Facts service={service} org={org} />
      <VolumeNote service={service} org={org} />
      <div className="split">
        <div className="stack" style={{ '--gap': 'var(--aw-5)' }}>
          <TopologyCard service={service} org={org} />
          <AlertRulesCard service={service} org={org} />
        </div>
        <aside className="stack" aria-label="Scale and addresses">
          <div id="scale">
            <ScaleCard service={service} org={org} />
          </div>
          <UpdatesCard service={service} org={org} />
          <UsageCard service={service} org={org} />
          <Bindings service={service} org={org} />
          <Endpoints service={service} org={org} />
          {service.state === 'present' && (
            <SupportCard service={{ id: service.id, name: service.name, provider: service.package.provider_name }} />
          )}
          <RecentOperations service={service} org={org} />
        </aside>
      </div>
    </>
  )
}
