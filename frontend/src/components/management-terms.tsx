/** The terms of a provider's offer to manage a service. */
import { Fragment, type ReactElement, type ReactNode } from 'react'
import type { ManagementOffer, Plan } from '../api/types'
import { availabilityTarget } from '../lib/management'

/** What a customer grants, and the availability target of its plan. */
export function Consent({ offer, plan }: { offer: ManagementOffer; plan?: string }): ReactElement {
  const target = plan === undefined ? undefined : availabilityTarget(offer, plan)
  return (
    <ul className="stack small dim break" style={{ '--gap': 'var(--aw-2)' }} aria-label="What you grant">
      {offer.consent.map((line) => (
        <li key={line}>{line}</li>
      ))}
      {target !== undefined && <li>The availability target of this plan is {target} %.</li>}
    </ul>
  )
}

export function AvailabilityTargets({ offer, plans }: { offer: ManagementOffer; plans: Plan[] }): ReactNode {
  if (Object.keys(offer.availability_targets).length === 0) return null
  return (
    <>
      <h3>Availability targets</h3>
      <dl className="kv num">
        {plans.map((plan) => {
          const target = availabilityTarget(offer, plan.name)
          return (
            <Fragment key={plan.name}>
              <dt>{plan.title}</dt>
              <dd>{target === undefined ? 'No target' : `${target} %`}</dd>
            </Fragment>
          )
        })}
      </dl>
    </>
  )
}
