/** The end of connecting a cluster: monitoring is offered where the person is. */
import type { ReactElement } from 'react'

import { MonitoringState } from './monitoring-state'

/** For a cluster of which `useLacksMonitoring` holds. */
export function MonitoringOffer({ cluster, org }: { cluster: string; org: string }): ReactElement {
  return (
    <section className="card" aria-labelledby="monitoring-offer">
      <header>
        <h2 id="monitoring-offer">Next: monitoring</h2>
        <span className="faint small">optional</span>
      </header>
      <div className="pad">
        <MonitoringState cluster={cluster} org={org} isPractice={false} />
      </div>
    </section>
  )
}
