/** The page of one cluster: its state, what needs attention, its tabs and its dialogs. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { Link, Outlet, useNavigate, useParams, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Cluster } from '../../api/types'
import { ButtonLink } from '../../components/button'
import { Icon, VerdictIcon } from '../../components/icon'
import { PageHead, Tabs } from '../../components/page'
import { PracticeTag } from '../../components/practice-tag'
import { QueryView, SkeletonCard } from '../../components/states'
import { TextWithTimes, useNow } from '../../components/time'
import { Verdict } from '../../components/verdict'
import { isActive, operationTitle } from '../../lib/operations'
import { useMayChange } from '../../lib/session'
import { clusterQuery } from '../../lib/subjects'
import { CredentialDialog, RemoveDialog, RenameDialog } from './components/cluster-dialogs'
import { LogStoreDialog } from './components/log-store-dialog'
import { factsLine } from './rules/capacity'
import { reachabilityView } from './rules/reachability'
import { clusterTexts } from './rules/texts'

function Head({ cluster, org }: { cluster: Cluster; org: string }): ReactElement {
  const now = useNow()
  const state = reachabilityView(cluster, now)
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
        cluster.state === 'registered' && (
          <ButtonLink variant="main" to="/o/$org/catalogue" params={{ org }} search={{ cluster: cluster.name }}>
            Install here
          </ButtonLink>
        )
      }
    >
      <p>
        <Verdict verdict={state.verdict}>{state.word}</Verdict>{' '}
        <span className="dim">{[state.since, factsLine(cluster)].filter(Boolean).join(' · ')}</span>
        <PracticeTag cluster={cluster} />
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
          Consoles, web UIs of services or monitoring may not work. Replacing the credential updates its permissions.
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

function ClusterTabs({ cluster, org }: { cluster: Cluster; org: string }): ReactElement {
  const isConnected = cluster.state === 'registered'
  const mayAdopt = useMayChange() && isConnected
  const tabs = [
    ['Overview', '/o/$org/clusters/$id', true],
    ['Services', '/o/$org/clusters/$id/services', true],
    ['Nodes', '/o/$org/clusters/$id/nodes', Boolean(cluster.inventory?.nodes.length)],
    ['Add-ons', '/o/$org/clusters/$id/add-ons', isConnected],
    ['Helm releases', '/o/$org/clusters/$id/releases', mayAdopt],
    ['Settings', '/o/$org/clusters/$id/settings', true],
  ] as const
  return (
    <Tabs label="Cluster">
      {tabs
        .filter(([, , applies]) => applies)
        .map(([label, to]) => (
          <Link key={to} to={to} params={{ org, id: cluster.id }} activeOptions={{ exact: true, includeSearch: false }}>
            {label}
          </Link>
        ))}
    </Tabs>
  )
}

function Ready({ cluster, org }: { cluster: Cluster; org: string }): ReactElement {
  const { do: doing } = useSearch({ from: '/app/o/$org/clusters/$id' })
  const navigate = useNavigate()
  const close = () => void navigate({ to: '.', search: {}, replace: true })
  return (
    <>
      <Head cluster={cluster} org={org} />
      <Notes cluster={cluster} org={org} />
      <ClusterTabs cluster={cluster} org={org} />
      <Outlet />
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
