/** Formatting of usage. */
import type { MonthUsage } from '../../../api/types'
import { money } from '../../../lib/prices'

/** "2026-12" → "December 2026". */
export function monthName(month: string): string {
  const [year, number] = month.split('-').map(Number)
  return new Intl.DateTimeFormat('en', { month: 'long', year: 'numeric', timeZone: 'UTC' }).format(
    Date.UTC(year ?? 0, (number ?? 1) - 1),
  )
}

/** "1,204.5": at most one decimal, so that a column is easy to compare. */
export function amount(value: number): string {
  return new Intl.NumberFormat('en', { maximumFractionDigits: 1 }).format(value)
}

/** "€12.00 + $3.00"; empty when nothing has a price. */
export function costs(found: MonthUsage['total']['costs']): string {
  return found.map((each) => money(each.amount, each.currency)).join(' + ')
}
