/** The size and the health of a service, in words. */

import type { Service, VerdictName } from '../../../api/types'
import { duration, inLocalTime, moment } from '../../../lib/format'
import { sharedTexts } from '../../../lib/texts'
import { serviceTexts } from './texts'

/** The singular: "brokers" → "broker", "copies of each version" → "copy of each version". */
function one(title: string): string {
  return title.replace(/ies\b|s$/, (ending) => (ending === 's' ? '' : 'y'))
}

/** "Standard, 3 brokers": the plan and the size. */
export function sizeSummary(service: Pick<Service, 'desired' | 'scaling'>): string {
  const plan = service.desired.plan
    ? service.desired.plan.charAt(0).toUpperCase() + service.desired.plan.slice(1)
    : serviceTexts.customValues
  const sizes = service.scaling.map((part) => {
    const n = service.desired.replicas[part.component] ?? part.replicas
    return `${n} ${n === 1 ? one(part.title.toLowerCase()) : part.title.toLowerCase()}`
  })
  return [plan, ...sizes].join(', ')
}

/** Health for display; if the cluster is unreachable, the verdict is shown as last known. */
export function healthView(
  service: Pick<Service, 'health' | 'cluster' | 'state'>,
  now: number,
): { verdict: VerdictName; since: string; text: string } {
  const { verdict, since, reason, stale, observed_at } = service.health
  if (service.state === 'uninstalled')
    return {
      verdict: 'suspended',
      since: since ? sharedTexts.since(moment(since, now)) : '',
      text: sharedTexts.uninstalled,
    }
  if (stale && verdict !== 'unknown') {
    const at = observed_at ? moment(observed_at, now) : undefined
    return {
      verdict: 'unknown',
      since: observed_at ? sharedTexts.since(moment(observed_at, now)) : '',
      text: serviceTexts.lastSeen(service.cluster.name, verdict, at),
    }
  }
  return { verdict, since: since ? sharedTexts.since(moment(since, now)) : '', text: inLocalTime(reason, now) }
}

/** "99.95 % available in the last 30 days: observed for 12 days, down for 9 min." */
export function availabilityText(measured: NonNullable<Service['availability']>): string {
  const { percent, days, observed_seconds, down_seconds } = measured
  if (percent === null) return serviceTexts.availabilityUnknown
  const time = serviceTexts.observed(duration(observed_seconds), down_seconds ? duration(down_seconds) : '')
  return `${serviceTexts.availability(percent, days)}: ${time}.`
}

/** Whether it has failed so recently that its availability still says "never down". */
export function isJustDown({ health, availability }: Pick<Service, 'health' | 'availability'>): boolean {
  return health.verdict === 'failed' && availability?.down_seconds === 0
}

/** Whether a container of the service has crashed, in which case its log is the most useful. */
export function hasCrashed({ health, state }: Pick<Service, 'health' | 'state'>): boolean {
  return (
    state === 'present' && ['container.exited', 'container.out_of_memory', 'storage.full'].includes(health.code ?? '')
  )
}
