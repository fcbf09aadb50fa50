/** Where the metrics of the services on a cluster come from. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import type { Cluster, Monitoring, VerdictName } from '../../../api/types'
import { MonitoringState } from '../../../components/monitoring-state'
import { Verdict } from '../../../components/verdict'
import { monitoringQuery } from '../../../lib/monitoring'

const states: Record<Monitoring['state'], { verdict: VerdictName; word: string }> = {
  not_installed: { verdict: 'suspended', word: 'Not installed' },
  installing: { verdict: 'progressing', word: 'Installing' },
  ready: { verdict: 'healthy', word: 'Running' },
  unreachable: { verdict: 'unknown', word: 'Unreachable' },
  no_rights: { verdict: 'degraded', word: 'No permission' },
}

const unseen = { verdict: 'unknown', word: 'Unknown' } as const

export function MonitoringCard({ cluster, org }: { cluster: Cluster; org: string }): ReactElement {
  const { data } = useQuery(monitoringQuery(cluster.id))
  // The state is from the last check and cannot be confirmed while the cluster is unreachable.
  const isUnseen = data?.state === 'ready' && cluster.reachability.reachable === false
  const shown = data && (isUnseen ? unseen : states[data.state])
  return (
    <section className="card" aria-labelledby="monitoring">
      <header>
        <h2 id="monitoring">Monitoring</h2>
        {shown && (
          <span className="end small">
            <Verdict verdict={shown.verdict}>{shown.word}</Verdict>
          </span>
        )}
      </header>
      <div className="pad">
        <MonitoringState cluster={cluster.id} org={org} isPractice={cluster.is_practice} />
      </div>
    </section>
  )
}
