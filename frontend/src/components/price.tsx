/** What something costs in a month. Nothing is shown where there is no price. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import type { Estimate, Package } from '../api/types'
import { planEstimatesQuery } from '../lib/prices'

/** The monthly cost, with the current and the announced rates. */
export function PriceNote({
  price,
  label = 'Price',
}: {
  price: Estimate | null | undefined
  label?: string
}): ReactElement | null {
  if (!price) return null
  return (
    <div className="break">
      <p>
        <b>{label}:</b> {price.summary}
      </p>
      {[...new Set(price.details)].map((detail) => (
        <p key={detail} className="small dim">
          {detail}
        </p>
      ))}
    </div>
  )
}

/** The cost of a new install of a plan; `without` are members that a stack leaves out. */
export function PlanPrice({
  item,
  plan,
  without = [],
  showsRates,
}: {
  item: Package
  plan: string
  without?: string[]
  showsRates?: boolean
}): ReactElement | null {
  const query = useQuery(planEstimatesQuery(item, without))
  if (query.isError) return <p className="small dim">The price could not be loaded.</p>
  const price = query.data?.plans.find((estimate) => estimate.plan === plan)
  if (!price) return null
  return showsRates ? <PriceNote price={price} /> : <p className="num">{price.summary}</p>
}
