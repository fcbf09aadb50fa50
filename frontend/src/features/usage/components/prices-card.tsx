/** The prices of a provider's package: upcoming, current and past. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { Price } from '../../../api/types'
import { Button } from '../../../components/button'
import { OwnersOnly } from '../../../components/owners-only'
import { ProblemPanel } from '../../../components/problem-panel'
import { Empty, QueryView, Skeleton } from '../../../components/states'
import { TableHead } from '../../../components/table-head'
import { Moment } from '../../../components/time'
import { money, priceOf, pricesQuery } from '../../../lib/prices'
import { providerPackagesQuery } from '../../../lib/providers'
import { usePrices } from '../api/prices'
import { PriceDialog } from './price-dialog'

function state(prices: Price[], price: Price, now: number): string {
  if (Date.parse(price.since) > now) return 'upcoming'
  const own = prices.filter((each) => each.plan === price.plan)
  return priceOf(own, price.plan, now)?.id === price.id ? 'current' : 'ended'
}

function Prices({ provider, name }: { provider: string; name: string }): ReactElement {
  const query = useQuery(pricesQuery(provider, name))
  const { remove } = usePrices(provider, name)
  const now = Date.now()
  return (
    <>
      {remove.error ? <ProblemPanel problem={asProblem(remove.error)} alert /> : null}
      <QueryView
        query={query}
        what="the prices"
        skeleton={<Skeleton height="5rem" />}
        isEmpty={(prices) => prices.length === 0}
        empty={
          <Empty title={`${name} has no price`}>
            Its usage is still recorded. New services pay a price at once, and existing ones after 30 days.
          </Empty>
        }
      >
        {(prices) => (
          <table className="flat">
            <TableHead
              columns={['Plan', 'Per hour', 'Per CPU hour', 'Per GiB-hour', 'Per GiB-month stored', 'Since', 'State']}
            />
            <tbody>
              {prices.map((price) => {
                const of = (amount: string) => money(amount, price.currency, 6)
                const stage = state(prices, price, now)
                return (
                  <tr key={price.id}>
                    <td>{price.plan || 'all others'}</td>
                    <td data-l="Per hour">{of(price.per_hour)}</td>
                    <td data-l="Per CPU hour">{of(price.per_cpu_hour)}</td>
                    <td data-l="Per GiB-hour">{of(price.per_memory_hour)}</td>
                    <td data-l="Per GiB-month stored">{of(price.per_storage_month)}</td>
                    <td data-l="Since">
                      <Moment at={price.since} />
                    </td>
                    <td data-l="State">
                      <div>
                        {stage}
                        {stage !== 'ended' && price.notice_until && Date.parse(price.notice_until) > now && (
                          <div className="small dim">
                            If it is a rise, existing services pay it from <Moment at={price.notice_until} />
                          </div>
                        )}
                      </div>
                    </td>
                    <td>
                      {stage === 'upcoming' && (
                        <OwnersOnly>
                          <Button small busy={remove.isPending} onClick={() => remove.mutate(price.id)}>
                            Remove
                          </Button>
                        </OwnersOnly>
                      )}
                    </td>
                  </tr>
                )
              })}
            </tbody>
          </table>
        )}
      </QueryView>
    </>
  )
}

export function PricesCard({ provider }: { provider: string }): ReactElement {
  const query = useQuery(providerPackagesQuery(provider))
  const packages = query.data ?? []
  const [chosen, setChosen] = useState('')
  const [isOpen, setIsOpen] = useState(false)
  const name = chosen || packages[0]?.package.name
  return (
    <section className="card" aria-labelledby="prices">
      <header>
        <h2 id="prices">Prices</h2>
        {name && (
          <span className="end row">
            <label className="row small">
              Package
              <select className="in" value={name} onChange={(event) => setChosen(event.target.value)}>
                {packages.map((each) => (
                  <option key={each.package.name} value={each.package.name}>
                    {each.package.title}
                  </option>
                ))}
              </select>
            </label>
            <OwnersOnly>
              <Button small onClick={() => setIsOpen(true)}>
                Set a price
              </Button>
            </OwnersOnly>
          </span>
        )}
      </header>
      <QueryView
        query={query}
        what="the packages"
        skeleton={
          <div className="pad">
            <Skeleton height="4rem" />
          </div>
        }
      >
        {() =>
          name ? (
            <Prices provider={provider} name={name} />
          ) : (
            <p className="pad dim">Packages that you publish can have prices.</p>
          )
        }
      </QueryView>
      {isOpen && name && <PriceDialog provider={provider} name={name} onClose={() => setIsOpen(false)} />}
    </section>
  )
}
