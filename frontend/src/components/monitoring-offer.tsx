/** Offers to install monitoring inline, as the last step of connecting a cluster. */
import type { ReactElement } from 'react'

import { MonitoringState } from './monitoring-state'

/** For a cluster where `useLacksMonitoring` is true. */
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
