/** What is left of the quota on a shared cluster. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import type { ClusterShare } from '../api/types'
import { bytes, cores } from '../lib/format'
import { sharesQuery } from '../lib/shares'
import { Meter } from './meter'
import { QueryView } from './states'

const resources = [
  ['cpu', 'CPU requests', cores],
  ['memory', 'Memory limits', bytes],
  ['storage', 'Storage', bytes],
  ['gpu', 'GPUs', String],
  ['services', 'Services', String],
] as const

export function QuotaMeters({ usage }: Pick<ClusterShare, 'usage'>): ReactElement {
  return (
    <>
      {resources.map(([key, label, format]) => {
        const { used, limit } = usage[key]
        const text =
          used > limit
            ? `${format(used - limit)} over ${format(limit)}`
            : `${format(limit - used)} of ${format(limit)} left`
        return (
          (key !== 'gpu' || used + limit > 0) && <Meter key={key} label={label} text={text} part={used} of={limit} />
        )
      })}
    </>
  )
}

export function QuotaLeft({ org, cluster }: { org: string; cluster: string }): ReactElement {
  return (
    <QueryView query={useQuery(sharesQuery(org))} what="the quota">
      {(shares) =>
        shares
          .filter(({ registration }) => registration === cluster)
          .map((share) => (
            <section key={share.id} className="card" aria-label="Quota">
              <header>
                <h2>Your quota from {share.host}</h2>
              </header>
              <div className="pad stack">
                <QuotaMeters usage={share.usage} />
              </div>
            </section>
          ))
      }
    </QueryView>
  )
}
