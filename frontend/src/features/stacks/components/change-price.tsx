/** What a stack costs after the chosen change. Only a stack with prices needs the dry run. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { api } from '../../../api/client'
import type { PlanResult, Stack } from '../../../api/types'
import { PriceNote } from '../../../components/price'
import { waitForResult } from '../../../lib/preflight'
import { estimateQuery } from '../../../lib/prices'
import type { StackChange } from '../rules/change'

export function ChangePrice({
  stack: { id, generation },
  change,
}: {
  stack: Stack
  change: StackChange | null
}): ReactElement {
  const running = useQuery(estimateQuery('stack', id)).data
  const plan = useQuery({
    queryKey: ['plan', id, change, generation],
    queryFn: async ({ signal }) =>
      waitForResult<PlanResult>(
        await api.post('/stacks/{id}/plan/', { path: { id }, body: change ?? {}, signal }),
        signal,
      ),
    enabled: change !== null && running?.has_prices === true,
    retry: false,
    staleTime: 60_000,
  })
  if (plan.data?.price) return <PriceNote price={plan.data.price} />
  return (
    <>
      <PriceNote price={running?.price} label="Price at its current size" />
      {plan.isFetching && <p className="small dim">Calculating the new price…</p>}
      {plan.isError && <p className="small dim">The new price could not be calculated.</p>}
    </>
  )
}
