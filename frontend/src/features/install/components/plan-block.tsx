/** Plans side by side, as a native radio group. */
import type { ReactElement } from 'react'
import type { Package } from '../../../api/types'
import { PlanPrice } from '../../../components/price'
import { amounts } from '../../../lib/format'
import { CAN_GROW, canAlwaysGrow, planSummary } from '../../../lib/plans'

export function PlanBlock({
  item,
  chosen,
  without,
  isSize,
  onPlan,
}: {
  item: Package
  without: string[]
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
            <PlanPrice item={item} plan={plan.name} without={without} />
          </label>
        ))}
      </div>
    </fieldset>
  )
}
