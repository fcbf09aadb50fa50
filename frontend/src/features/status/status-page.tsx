/** For portal administrators: what needs them, the portal over time, and the state of its parts. */

import { useQuery } from '@tanstack/react-query'
import type { ReactElement, ReactNode } from 'react'
import type { PortalStatus } from '../../api/types'
import { ButtonLink } from '../../components/button'
import { VerdictIcon } from '../../components/icon'
import { Meter } from '../../components/meter'
import { PageHead } from '../../components/page'
import { QueryView, SkeletonCard } from '../../components/states'
import { Since, TextWithTimes, TimeAgo } from '../../components/time'
import { Verdict } from '../../components/verdict'
import { bytes, count } from '../../lib/format'
import { useLastError } from '../../lib/last-error'
import { listingRequestsQuery } from '../providers'
import { statusQuery, trendsQuery } from './api/status'
import { PortalTrends } from './components/portal-trends'
import { statusTexts } from './rules/texts'

function Card({ id, title, children }: { id: string; title: string; children: ReactNode }): ReactElement {
  return (
    <section className="card" aria-labelledby={id}>
      <header>
        <h2 id={id}>{title}</h2>
      </header>
      {children}
    </section>
  )
}

function Findings({ findings }: Pick<PortalStatus, 'findings'>): ReactElement {
  if (findings.length === 0)
    return (
      <p className="note v-healthy" role="status">
        <VerdictIcon verdict="healthy" />
        <span>{statusTexts.fine}</span>
      </p>
    )
  return (
    <>
      {findings.map(({ severity, title, detail, next }) => {
        const verdict = severity === 'critical' ? 'failed' : 'degraded'
        return (
          <section key={title} className={`note v-${verdict}`} role="status">
            <VerdictIcon verdict={verdict} label={severity === 'critical' ? 'Critical' : 'Warning'} />
            <div className="grow break">
              <p>
                <b>{title}</b>
              </p>
              <p className="dim">{detail}</p>
              <p>{next}</p>
            </div>
          </section>
        )
      })}
    </>
  )
}

function ListingRequests(): ReactElement | null {
  const waiting = useQuery(listingRequestsQuery).data?.length
  if (!waiting) return null
  return (
    <section className="note" role="status">
      <p className="grow">
        <b>{statusTexts.listingRequests(waiting)}</b>
      </p>
      <ButtonLink small to="/admin/providers">
        Review
      </ButtonLink>
    </section>
  )
}

function Processes({ processes }: Pick<PortalStatus, 'processes'>): ReactElement {
  return (
    <Card id="processes" title="Processes">
      <table className="flat">
        <thead>
          <tr>
            <th>Process</th>
            <th>State</th>
            <th>Version</th>
            <th>Last heartbeat</th>
          </tr>
        </thead>
        <tbody>
          {processes.map(({ name, is_alive, version, seen_at }) => (
            <tr key={name}>
              <td className="break">{name}</td>
              <td data-l="State">
                <Verdict verdict={is_alive ? 'healthy' : 'failed'}>{is_alive ? 'Running' : 'Missing'}</Verdict>
              </td>
              <td data-l="Version">{version || 'older'}</td>
              <td data-l="Last heartbeat">
                <TimeAgo at={seen_at} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Card>
  )
}

function Operations({ queue }: Pick<PortalStatus, 'queue'>): ReactElement {
  return (
    <Card id="queue" title="Operations">
      <div className="pad stack">
        <p>
          {queue.running} running, {queue.waiting} waiting
          {queue.oldest_since && (
            <>
              , the oldest <Since at={queue.oldest_since} />
            </>
          )}
        </p>
        {queue.kinds.length > 0 && (
          <dl className="kv">
            {queue.kinds.map(({ kind, running, waiting }) => (
              <div key={kind} style={{ display: 'contents' }}>
                <dt>{kind.replaceAll('_', ' ')}</dt>
                <dd>
                  {running} running, {waiting} waiting
                </dd>
              </div>
            ))}
          </dl>
        )}
      </div>
    </Card>
  )
}

function PeriodicWork({ periodic }: Pick<PortalStatus, 'periodic'>): ReactElement {
  return (
    <Card id="periodic" title="Periodic tasks">
      <div className="pad stack">
        {periodic.oldest_since ? (
          <p>
            {count(periodic.waiting, 'task')} waiting, the oldest <Since at={periodic.oldest_since} />
          </p>
        ) : (
          <p>No tasks are waiting.</p>
        )}
        <p className="small dim">Inventories, tokens, alert rules, policies, backup schedules and usage.</p>
      </div>
    </Card>
  )
}

type Watched = PortalStatus['clusters'][number]

function watchState(cluster: Watched): ReactElement {
  if (cluster.is_late) return <Verdict verdict="degraded">Check overdue</Verdict>
  if (cluster.reachable === null) return <Verdict verdict="progressing">Not checked yet</Verdict>
  return cluster.reachable ? (
    <Verdict verdict="healthy">Connected</Verdict>
  ) : (
    <Verdict verdict="unknown">Unreachable</Verdict>
  )
}

function Clusters({ clusters, clusters_count }: Pick<PortalStatus, 'clusters' | 'clusters_count'>): ReactElement {
  return (
    <Card id="clusters" title="Watched clusters">
      {clusters.length === 0 ? (
        <p className="pad dim">{statusTexts.noClusters}</p>
      ) : (
        <table className="flat">
          <thead>
            <tr>
              <th>Cluster</th>
              <th>Organization</th>
              <th>State</th>
              <th>Last checked</th>
            </tr>
          </thead>
          <tbody>
            {clusters.map((cluster) => (
              <tr key={cluster.id}>
                <td>
                  {cluster.name ? <b>{cluster.name}</b> : <span className="dim">of another organization</span>}
                  {cluster.reason && (
                    <div className="small dim break">
                      <TextWithTimes text={cluster.reason} />
                    </div>
                  )}
                </td>
                <td data-l="Organization">{cluster.organization || '–'}</td>
                <td data-l="State">{watchState(cluster)}</td>
                <td data-l="Last checked">{cluster.checked_at ? <TimeAgo at={cluster.checked_at} /> : 'not yet'}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {clusters_count > clusters.length && (
        <p className="pad small dim">
          {count(clusters_count - clusters.length, 'more cluster')}, checked more recently
        </p>
      )}
    </Card>
  )
}

function Storage({ database, disk }: Pick<PortalStatus, 'database' | 'disk'>): ReactElement {
  return (
    <Card id="storage" title="Database and disk">
      <div className="pad stack">
        <Meter
          label="Connections"
          text={`${database.connections} of ${database.max_connections}`}
          part={database.connections}
          of={database.max_connections}
          warnAt={0.8}
        />
        <Meter
          label="Data folder disk"
          text={`${bytes(disk.free)} of ${bytes(disk.size)} free`}
          part={disk.size - disk.free}
          of={disk.size}
          warnAt={0.9}
        />
        <p>The database size is {bytes(database.size)}. Its largest tables:</p>
        <dl className="kv">
          {database.tables.map(({ name, size, rows }) => (
            <div key={name} style={{ display: 'contents' }}>
              <dt className="break">{name}</dt>
              <dd>
                {bytes(size)}, {count(rows, 'row')}
              </dd>
            </div>
          ))}
        </dl>
      </div>
    </Card>
  )
}

function Messages({ notices }: Pick<PortalStatus, 'notices'>): ReactElement {
  return (
    <Card id="messages" title="Alert notifications">
      <div className="pad stack">
        <p>
          {count(notices.waiting, 'message')} waiting
          {notices.failing_count > 0 && `, ${count(notices.failing_count, 'channel')} failing`}
        </p>
        {notices.failing.map(({ name, organization, failing_since, error }) => (
          <div key={`${organization} ${name}`} className="break">
            <Verdict verdict="failed">
              {name} of {organization}
            </Verdict>{' '}
            <span className="dim">
              fails <Since at={failing_since} />: {error}
            </span>
          </div>
        ))}
      </div>
    </Card>
  )
}

export function StatusPage(): ReactElement {
  const status = useQuery(statusQuery)
  const error = useLastError(status)
  const trends = useQuery(trendsQuery)
  const awaitsTrends = trends.isPending && trends.failureCount === 0 // they would push the cards below them away
  return (
    <>
      <PageHead
        title={statusTexts.title}
        lead={status.data ? `Anywhere ${status.data.version}` : 'The health of the portal itself.'}
      />
      <QueryView
        query={status}
        what="the state of the portal"
        skeleton={
          <>
            <SkeletonCard lines={5} />
            <SkeletonCard lines={4} />
          </>
        }
      >
        {(data) => (
          <>
            {error ? (
              <p className="note v-unknown" role="status">
                <VerdictIcon verdict="unknown" />
                <span>
                  The portal did not respond. Showing its status from <TimeAgo at={data.at} />.
                </span>
              </p>
            ) : (
              <Findings findings={data.findings} />
            )}
            <ListingRequests />
            <PortalTrends />
            {!awaitsTrends && (
              <>
                <Processes processes={data.processes} />
                <Operations queue={data.queue} />
                <PeriodicWork periodic={data.periodic} />
                <Clusters clusters={data.clusters} clusters_count={data.clusters_count} />
                <Storage database={data.database} disk={data.disk} />
                <Messages notices={data.notices} />
              </>
            )}
          </>
        )}
      </QueryView>
    </>
  )
}
