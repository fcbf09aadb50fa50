/** What the plans of a package cost. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'
import type { Package, Price } from '../api/types'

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

/** The monthly cost of each plan that has a price; `without` are members that a stack leaves out. */
export const planEstimatesQuery = ({ provider, name, version }: Package, without: string[]) =>
  queryOptions({
    queryKey: ['prices', provider.slug, name, version, without],
    queryFn: ({ signal }) =>
      api.get('/providers/{provider}/packages/{name}/estimate/', {
        path: { provider: provider.slug, name },
        query: { version, without: without.join(',') || undefined },
        signal,
      }),
    staleTime: 60_000,
  })

/** The monthly cost of a service or a stack at its present size. */
export const estimateQuery = (kind: 'service' | 'stack', id: string) =>
  queryOptions({
    queryKey: [kind, id, 'estimate'],
    queryFn: ({ signal }) => api.get(`/${kind}s/{id}/estimate/`, { path: { id }, signal }),
  })
