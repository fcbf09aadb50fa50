/** Who can operate the package's services, and the provider's availability targets. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import type { Package } from '../../../api/types'
import { AvailabilityTargets } from '../../../components/management-terms'
import { QueryView, Skeleton } from '../../../components/states'
import { formatList } from '../../../lib/format'
import { managementOfferQuery } from '../../../lib/management'

export function OperatorCard({ item }: { item: Package }): ReactElement {
  const query = useQuery(managementOfferQuery(item.provider.slug, item.name))
  return (
    <section className="card" aria-labelledby="operator">
      <header>
        <h2 id="operator">Who operates it</h2>
      </header>
      <div className="pad stack" style={{ '--gap': 'var(--aw-2)' }}>
        <QueryView query={query} what="the provider’s offer" skeleton={<Skeleton height="1.4rem" />}>
          {(offer) =>
            offer.is_offered ? (
              <>
                <p className="break">
                  You or {offer.provider_name}. Choose “Managed by {offer.provider_name}” when you install, or later,
                  and the provider receives the alerts of {formatList(offer.packages)} and resolves them.
                </p>
                <AvailabilityTargets offer={offer} plans={item.plans} />
              </>
            ) : (
              <p>You operate it in your own cluster, and its alerts go to you.</p>
            )
          }
        </QueryView>
      </div>
    </section>
  )
}
