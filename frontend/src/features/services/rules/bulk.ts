/** Bulk actions: which services are included, and the confirmation text. */

import type { ServiceSummary } from '../../../api/types'
import { count } from '../../../lib/format'
import { isActive } from '../../../lib/operations'
import { serviceTexts } from './texts'

export type BulkVerb = 'retry' | 'uninstall'
export const bulkLabels: Record<BulkVerb, string> = { retry: 'Retry', uninstall: 'Uninstall' }

type Row = Pick<ServiceSummary, 'state' | 'operation'>

/** Why a service is skipped; null if it is included. */
export function skipReason(verb: BulkVerb, service: Row): string | null {
  if (service.state !== 'present') return 'It is not installed.'
  if (verb === 'retry' && isActive(service.operation)) return serviceTexts.busy
  return null
}

/** "Uninstall 3 services": the button label and dialog title. */
export function bulkTitle(verb: BulkVerb, services: Row[]): string {
  const included = services.filter((service) => skipReason(verb, service) === null)
  return `${bulkLabels[verb]} ${count(included.length, 'service')}`
}
