/** One cluster: reachability, capacity and capabilities. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useParams, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Cluster } from '../../api/types'
import { Button, ButtonLink } from '../../components/button'
import { Icon, VerdictIcon } from '../../components/icon'
import { Menu } from '../../components/menu'
import { MonitoringOffer } from '../../components/monitoring-offer'
import { PageHead } from '../../components/page'
import { ProblemPanel } from '../../components/problem-panel'
import { QueryView, SkeletonCard } from '../../components/states'
import { TextWithTimes, TimeAgo, useNow } from '../../components/time'
import { Verdict } from '../../components/verdict'
import { useLacksMonitoring } from '../../lib/monitoring'
import { isActive, operationTitle } from '../../lib/operations'
import { useMayChange, useSession } from '../../lib/session'
import { clusterQuery } from '../../lib/subjects'
import { useRefreshCluster } from './api/refresh-cluster'
import { CapacityCard } from './components/capacity-card'
import { CredentialDialog, RemoveDialog, RenameDialog } from './components/cluster-dialogs'
import { LogStoreDialog } from './components/log-store-dialog'
import { MonitoringCard } from './components/monitoring-card'
import { NodesCard } from './components/nodes-card'
import { PracticeCard } from './components/practice-card'
import { ReleasesCard } from './components/releases-card'
import { ServicesCard } from './components/services-card'
import { capabilities } from './rules/capabilities'
import { factsLine } from './rules/capacity'
import { credentialLine, isJustConnected, reachabilityView } from './rules/reachability'
import { clusterTexts } from './rules/texts'

function Head({ cluster, org }: { cluster: Cluster; org: string }): ReactElement {
  const now = useNow()
  const navigate = useNavigate()
  const mayChange = useMayChange()
  const state = reachabilityView(cluster, now)
  const open = (what: 'credential' | 'rename' | 'remove' | 'log-store') =>
    void navigate({ to: '/o/$org/clusters/$id', params: { org, id: cluster.id }, search: { do: what } })
  const refused = mayChange ? undefined : 'Owners and members can do this'
  return (
    <PageHead
      title={cluster.name}
      crumbs={[{ label: 'Clusters', link: { to: '/o/$org/clusters', params: { org } } }]}
      tile={
        <span className="mono-tile lg c-stream" aria-hidden="true">
          <Icon name="cluster" />
        </span>
      }
      acts={
        <>
          {cluster.state === 'registered' && (
            <ButtonLink variant="main" to="/o/$org/catalogue" params={{ org }} search={{ cluster: cluster.name }}>
              Install here
            </ButtonLink>
          )}
          <Menu
            label="More actions"
            items={[
              { label: 'Rename', icon: 'edit', disabled: refused, onSelect: () => open('rename') },
              { label: 'Link a log store', icon: 'link', disabled: refused, onSelect: () => open('log-store') },
              ...(cluster.is_practice
                ? []
                : [
                    {
                      label: 'Replace credential',
                      icon: 'key' as const,
                      disabled: refused,
                      onSelect: () => open('credential'),
                    },
                  ]),
              { label: 'Remove', icon: 'trash', danger: true, disabled: refused, onSelect: () => open('remove') },
            ]}
          >
            <Button>
              More <Icon name="down" />
            </Button>
          </Menu>
        </>
      }
    >
      <p>
        <Verdict verdict={state.verdict}>{state.word}</Verdict>{' '}
        <span className="dim">{[state.since, factsLine(cluster)].filter(Boolean).join(' · ')}</span>
        {cluster.is_practice && (
          <>
            {' '}
            <span className="tag">practice</span>
          </>
        )}
      </p>
    </PageHead>
  )
}

function OutdatedAccess({ cluster, org }: { cluster: Cluster; org: string }): ReactElement {
  const mayChange = useMayChange()
  return (
    <section className="note">
      <div className="grow">
        <p>
          <b>The account in this cluster has the permissions of an earlier version</b>
        </p>
        <p className="dim">
          Consoles, web pages of services or monitoring may not work. Replacing the credential updates its permissions.
        </p>
      </div>
      {mayChange && (
        <ButtonLink small to="/o/$org/clusters/$id" params={{ org, id: cluster.id }} search={{ do: 'credential' }}>
          Replace credential
        </ButtonLink>
      )}
    </section>
  )
}

function Notes({ cluster, org }: { cluster: Cluster; org: string }): ReactElement {
  const working =
    cluster.operation && (isActive(cluster.operation) || cluster.state === 'failed') ? cluster.operation : null
  return (
    <>
      {working && (
        <section className={`note v-${isActive(working) ? 'progressing' : 'failed'}`} role="status">
          <div className="grow">
            <p>
              <b>{operationTitle(working)}</b>
            </p>
            {working.error && <p>{working.error.title}</p>}
          </div>
          <ButtonLink small to="/o/$org/operations/$id" params={{ org, id: working.id }}>
            {isActive(working) ? 'View operation' : 'View details'}
          </ButtonLink>
        </section>
      )}
      {cluster.state === 'registered' && cluster.reachability.reachable === false && (
        <section className="note v-unknown" role="status">
          <VerdictIcon verdict="unknown" label="Unknown" />
          <div className="grow">
            <p>
              <b>{clusterTexts.unreachable(cluster.name)}</b>
            </p>
            <p className="dim">
              <TextWithTimes text={cluster.reachability.reason || 'No response from its address.'} /> Services on it
              keep running; this page shows its last known state.
            </p>
          </div>
        </section>
      )}
      {cluster.access.mode === 'namespace' && (
        <section className="note">
          <div>
            <p>
              <b>{clusterTexts.restricted(cluster.access.namespace ?? '')}</b>
            </p>
            {cluster.access.limits.length > 0 && (
              <ul className="ticks small">
                {cluster.access.limits.map((limit) => (
                  <li key={limit}>
                    <Icon name="minus" />
                    <span>{limit}</span>
                  </li>
                ))}
              </ul>
            )}
          </div>
        </section>
      )}
      {cluster.state === 'registered' && cluster.access.outdated && <OutdatedAccess cluster={cluster} org={org} />}
      {cluster.shared && (cluster.shared.registrations.length > 0 || cluster.shared.by_others) && (
        <section className="note">
          <div>
            <p>
              <b>This cluster is shared</b>
            </p>
            {cluster.shared.registrations.length > 0 && (
              <p className="dim">
                It is also connected here as{' '}
                {cluster.shared.registrations.map((other, i) => (
                  <span key={other.id}>
                    {i > 0 && ', '}
                    <Link to="/o/$org/clusters/$id" params={{ org, id: other.id }}>
                      {other.name}
                    </Link>
                  </span>
                ))}
                . Each connection has its own account and its own services.
              </p>
            )}
            {cluster.shared.by_others && (
              <p className="dim">
                Another organization uses it too. Neither sees the services of the other; a name can be used once in a
                namespace.
              </p>
            )}
          </div>
        </section>
      )}
      {cluster.is_practice && (
        <p className="note" role="note">
          <span>{clusterTexts.practice}</span>
        </p>
      )}
    </>
  )
}

function ConnectionDetails({ cluster, org }: { cluster: Cluster; org: string }): ReactElement {
  const now = useNow()
  const refresh = useRefreshCluster(cluster.id)
  const mayChange = useMayChange()
  const checking = refresh.isPending || (cluster.operation?.kind === 'refresh' && isActive(cluster.operation))
  return (
    <section className="card" aria-labelledby="reaching">
      <header>
        <h2 id="reaching">Connection</h2>
      </header>
      <div className="pad stack" style={{ '--gap': 'var(--aw-3)' }}>
        <dl className="kv">
          <dt>Address</dt>
          <dd>{cluster.is_practice ? 'inside Anywhere' : cluster.server_host}</dd>
          <dt>Credential</dt>
          <dd>{cluster.credential?.kind.replaceAll('-', ' ').replaceAll('_', ' ') || 'no credential'}</dd>
          {!cluster.is_practice && (
            <>
              <dt>Token</dt>
              <dd>{credentialLine(cluster.credential, now)}</dd>
            </>
          )}
          <dt>Checked</dt>
          <dd>{cluster.reachability.checked_at ? <TimeAgo at={cluster.reachability.checked_at} /> : 'not yet'}</dd>
        </dl>
        <div className="row">
          <Button
            small
            busy={checking}
            disabled={!mayChange || cluster.state !== 'registered'}
            onClick={() => refresh.mutate()}
          >
            Check now
          </Button>
          <Link className="small" to="/o/$org/operations" params={{ org }}>
            Operations
          </Link>
        </div>
        {refresh.error ? <ProblemPanel problem={refresh.error} alert /> : null}
      </div>
    </section>
  )
}

function Ready({ cluster, org }: { cluster: Cluster; org: string }): ReactElement {
  const { do: doing } = useSearch({ from: '/app/o/$org/clusters/$id' })
  const navigate = useNavigate()
  const close = () =>
    void navigate({ to: '/o/$org/clusters/$id', params: { org, id: cluster.id }, search: {}, replace: true })
  const stale = cluster.reachability.reachable === false
  const now = useNow()
  const offersMonitoring = useLacksMonitoring(cluster) && !stale && isJustConnected(cluster, now)
  const { features } = useSession()
  const mayChange = useMayChange()
  return (
    <>
      <Head cluster={cluster} org={org} />
      <Notes cluster={cluster} org={org} />
      {offersMonitoring && <MonitoringOffer cluster={cluster.id} org={org} />}
      <div className="split">
        <div className="stack" style={{ '--gap': 'var(--aw-5)' }}>
          <CapacityCard cluster={cluster} />
          <ServicesCard org={org} cluster={cluster} />
          {cluster.inventory && cluster.inventory.nodes.length > 0 && (
            <NodesCard inventory={cluster.inventory} stale={stale} />
          )}
          {cluster.state === 'registered' && mayChange && <ReleasesCard cluster={cluster} org={org} />}
        </div>
        <aside className="stack" aria-label="About this cluster">
          {cluster.is_practice && features.practice && <PracticeCard cluster={cluster.id} />}
          {cluster.inventory && (
            <section className="card" aria-labelledby="can">
              <header>
                <h2 id="can">Capabilities</h2>
              </header>
              <div className="pad">
                <ul className="ticks">
                  {capabilities(cluster.inventory).map((ability) => (
                    <li key={ability.text}>
                      {ability.able ? <VerdictIcon verdict="healthy" label="Yes" /> : <Icon name="minus" label="No" />}
                      <span>
                        {ability.text} <span className="small dim">{ability.detail}</span>
                      </span>
                    </li>
                  ))}
                </ul>
              </div>
            </section>
          )}
          {cluster.state === 'registered' && !offersMonitoring && <MonitoringCard cluster={cluster} org={org} />}
          <ConnectionDetails cluster={cluster} org={org} />
        </aside>
      </div>
      {doing === 'rename' && <RenameDialog cluster={cluster} org={org} onClose={close} />}
      {doing === 'log-store' && <LogStoreDialog cluster={cluster} onClose={close} />}
      {doing === 'credential' && <CredentialDialog cluster={cluster} org={org} onClose={close} />}
      {doing === 'remove' && <RemoveDialog cluster={cluster} org={org} onClose={close} />}
    </>
  )
}

export function ClusterPage(): ReactElement {
  const { org, id } = useParams({ from: '/app/o/$org/clusters/$id' })
  const query = useQuery(clusterQuery(id))
  return (
    <QueryView
      page
      query={query}
      what="the cluster"
      skeleton={
        <>
          <SkeletonCard lines={2} />
          <SkeletonCard lines={5} />
          <SkeletonCard lines={5} />
        </>
      }
    >
      {(cluster) => <Ready cluster={cluster} org={org} />}
    </QueryView>
  )
}
