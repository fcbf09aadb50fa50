/** What the plans of a package cost. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'
import type { Price } from '../api/types'

const monthHours = 730
const gib = 2 ** 30

export const pricesQuery = (provider: string, name: string) =>
  queryOptions({
    queryKey: ['prices', provider, name],
    queryFn: async ({ signal }) =>
      (
        await api.get('/providers/{provider}/packages/{name}/prices/', {
          path: { provider, name },
          query: { limit: 200 },
          signal,
        })
      ).results,
    staleTime: 60_000,
  })

/** "€12.50": an amount in its currency; small prices keep their significant digits. */
export function money(amount: number | string, currency: string, digits = 2): string {
  try {
    return new Intl.NumberFormat('en', {
      style: 'currency',
      currency,
      minimumFractionDigits: 2,
      maximumFractionDigits: digits,
    }).format(Number(amount))
  } catch {
    return `${amount} ${currency}` // not a valid currency code
  }
}

/** A plan's price at a given time: its own, else the price for all plans. */
export function priceOf(prices: Price[], plan: string, now: number): Price | undefined {
  const held = prices.filter((each) => Date.parse(each.since) <= now)
  const newest = (name: string) =>
    held.filter((each) => each.plan === name).sort((a, b) => Date.parse(b.since) - Date.parse(a.since))[0]
  return newest(plan) ?? newest('')
}

/** A plan's cost for a 730-hour month, based on its resource requests. */
export function monthly(price: Price, requests: { cpu: number; memory: number; storage: number } | null): number {
  const { cpu, memory, storage } = requests ?? { cpu: 0, memory: 0, storage: 0 }
  const hourly =
    Number(price.per_hour) + Number(price.per_cpu_hour) * cpu + (Number(price.per_memory_hour) * memory) / gib
  return hourly * monthHours + (Number(price.per_storage_month) * storage) / gib
}
