/** The Overview tab of a cluster: the health of its services, capacity, capabilities and connection. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Cluster } from '../../api/types'
import { Button } from '../../components/button'
import { Icon, VerdictIcon } from '../../components/icon'
import { MonitoringOffer } from '../../components/monitoring-offer'
import { ProblemPanel } from '../../components/problem-panel'
import { QuotaLeft } from '../../components/quota-left'
import { TimeAgo, useNow } from '../../components/time'
import { useLacksMonitoring } from '../../lib/monitoring'
import { isActive } from '../../lib/operations'
import { useMayChange, useSession } from '../../lib/session'
import { useRefreshCluster } from './api/refresh-cluster'
import { CapacityCard } from './components/capacity-card'
import { PracticeCard } from './components/practice-card'
import { ServicesCard } from './components/services-card'
import { VerifiedPackages } from './components/verification'
import { capabilities } from './rules/capabilities'
import { credentialLine, isJustConnected } from './rules/reachability'
import { useCluster } from './use-cluster'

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
          <Link className="small" to="/o/$org/activity/operations" params={{ org }} search={{ cluster: cluster.name }}>
            Operations
          </Link>
        </div>
        {refresh.error ? <ProblemPanel problem={refresh.error} alert /> : null}
      </div>
    </section>
  )
}

export function OverviewPage(): ReactElement {
  const { org, cluster } = useCluster()
  const stale = cluster.reachability.reachable === false
  const now = useNow()
  const offersMonitoring = useLacksMonitoring(cluster) && !stale && isJustConnected(cluster, now)
  const { features } = useSession()
  return (
    <>
      {offersMonitoring && <MonitoringOffer cluster={cluster.id} org={org} />}
      <div className="split">
        <div className="stack" style={{ '--gap': 'var(--aw-5)' }}>
          <ServicesCard cluster={cluster} org={org} />
          {cluster.is_guest ? <QuotaLeft org={org} cluster={cluster.id} /> : <CapacityCard cluster={cluster} />}
          {cluster.is_practice && features.practice && <PracticeCard cluster={cluster.id} />}
        </div>
        <aside className="stack" aria-label="About this cluster">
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
              {!cluster.is_practice && <VerifiedPackages cluster={cluster} org={org} />}
            </section>
          )}
          <ConnectionDetails cluster={cluster} org={org} />
        </aside>
      </div>
    </>
  )
}
