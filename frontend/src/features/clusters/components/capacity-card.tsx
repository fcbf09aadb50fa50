/** Capacity: the services' resource requests against the nodes' allocatable resources. */
import type { ReactElement } from 'react'
import type { Cluster } from '../../../api/types'
import { TimeAgo } from '../../../components/time'
import { capacityMeters, largestPod } from '../rules/capacity'

export function CapacityCard({ cluster }: { cluster: Cluster }): ReactElement {
  const inventory = cluster.inventory
  const stale = cluster.reachability.reachable === false
  return (
    <section className="card" aria-labelledby="room">
      <header>
        <h2 id="room">Capacity</h2>
        <span className="faint small">service requests out of allocatable</span>
        {inventory && (
          <span className="end faint small">
            {stale ? 'last seen ' : 'seen '}
            <TimeAgo at={inventory.observed_at} />
          </span>
        )}
      </header>
      <div className="pad">
        {!inventory && <p className="dim">Not known yet. It appears after the first check of the cluster.</p>}
        {inventory &&
          capacityMeters(inventory.totals).map((meter) => (
            <div className={`meter${stale ? ' faint' : ''}`} key={meter.title}>
              <span>
                {meter.title} <span className="dim">{meter.used}</span>
              </span>
              <span className="num">
                <b>{meter.free}</b>
              </span>
              <span className={`bar${stale ? ' stale' : ''}`} role="img" aria-label={meter.label}>
                <i className={meter.tight ? 'warn' : ''} style={{ '--p': `${meter.percent}%` }} />
              </span>
            </div>
          ))}
        {inventory && <p className="small dim gap-top">{largestPod(inventory.largest_pod)}</p>}
      </div>
    </section>
  )
}
