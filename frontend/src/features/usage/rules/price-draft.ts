/** Builds the request body from the dialog's fields. */
import type { PriceDraft } from '../../../api/types'

/** Accepts a decimal comma; an empty field costs nothing. */
export function draftOf(data: FormData): PriceDraft {
  const text = (name: string) => String(data.get(name) ?? '').trim()
  const amount = (name: string) => text(name).replace(/^(\d*),(\d+)$/, '$1.$2') || '0'
  const since = text('since')
  return {
    plan: text('plan'),
    currency: text('currency'),
    per_hour: amount('per_hour'),
    per_cpu_hour: amount('per_cpu_hour'),
    per_memory_hour: amount('per_memory_hour'),
    per_storage_month: amount('per_storage_month'),
    ...(since ? { since: new Date(since).toISOString() } : {}),
  }
}
