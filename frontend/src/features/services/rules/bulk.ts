/** Actions on several services at once: which of them take part, and the text shown before the click. */

import type { ServiceSummary } from '../../../api/types'
import { count } from '../../../lib/format'
import { isActive } from '../../../lib/operations'
import { serviceTexts } from './texts'

export type BulkVerb = 'retry' | 'uninstall'
export const bulkLabels: Record<BulkVerb, string> = { retry: 'Retry', uninstall: 'Uninstall' }

type Row = Pick<ServiceSummary, 'state' | 'operation'>

/** Why a service is left out of an action; null when it takes part. */
export function skipReason(verb: BulkVerb, service: Row): string | null {
  if (service.state !== 'present') return 'It is not installed.'
  if (verb === 'retry' && isActive(service.operation)) return serviceTexts.busy
  return null
}

/** "Uninstall 3 services": the button and the title of the question. */
export function bulkTitle(verb: BulkVerb, services: Row[]): string {
  const included = services.filter((service) => skipReason(verb, service) === null)
  return `${bulkLabels[verb]} ${count(included.length, 'service')}`
}
