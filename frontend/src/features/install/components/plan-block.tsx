/** Plans side by side, as a native radio group. */
import type { ReactElement } from 'react'
import type { Package, Plan, Price } from '../../../api/types'
import { amounts } from '../../../lib/format'
import { CAN_GROW, canAlwaysGrow, planSummary } from '../../../lib/plans'
import { money, monthly, priceOf } from '../../../lib/prices'

function Cost({ price, plan }: { price: Price | undefined; plan: Plan }): ReactElement | null {
  if (!price) return null
  return <p className="num">About {money(monthly(price, plan.requests), price.currency)} a month</p>
}

export function PlanBlock({
  item,
  chosen,
  prices,
  isSize,
  onPlan,
}: {
  item: Package
  prices: Price[]
  /** For an app, whose plans are only sizes and need no table. */
  isSize: boolean
  chosen: string
  onPlan: (name: string) => void
}): ReactElement {
  return (
    <fieldset className="block">
      <legend>{isSize ? 'Size' : 'Plan'}</legend>
      {canAlwaysGrow(item) && !isSize && <p className="lead">{CAN_GROW}</p>}
      <div className="plans">
        {item.plans.map((plan) => (
          <label key={plan.name} className="opt">
            <input
              type="radio"
              name="plan"
              value={plan.name}
              checked={plan.name === chosen}
              onChange={() => onPlan(plan.name)}
            />
            <b>{plan.title}</b>
            <p>{planSummary(item, plan)}</p>
            {!isSize && (
              <dl className="kv two">
                <dt>CPU</dt>
                <dd className="num">{amounts(plan.requests).cpu}</dd>
                <dt>Memory</dt>
                <dd className="num">{amounts(plan.requests).memory}</dd>
                <dt>Disk</dt>
                <dd className="num">{amounts(plan.requests).disk}</dd>
              </dl>
            )}
            <Cost price={priceOf(prices, plan.name, Date.now())} plan={plan} />
          </label>
        ))}
      </div>
    </fieldset>
  )
}
