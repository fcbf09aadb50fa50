/** The size and the health of a service, in words. */

import type { Revision, Scaling, Service, ServiceObjects, VerdictName } from '../../../api/types'
import { duration, inLocalTime, moment } from '../../../lib/format'
import { packageVersionText } from '../../../lib/software'
import { sharedTexts } from '../../../lib/texts'
import { serviceTexts } from './texts'

/** An install that takes this long is not a gap in the measurement of uptime. */
const startSeconds = 600

/** The singular: "brokers" → "broker", "copies of each version" → "copy of each version". */
function one(title: string): string {
  return title.replace(/ies\b|s(?= (?:of|per) |$)/, (ending) => (ending === 's' ? '' : 'y'))
}

const planText = (plan: string): string =>
  plan ? plan.charAt(0).toUpperCase() + plan.slice(1) : serviceTexts.customValues
const partText = (n: number, { title }: Scaling): string =>
  `${n} ${n === 1 ? one(title.toLowerCase()) : title.toLowerCase()}`
const desiredOf = (service: Pick<Service, 'desired'>, part: Scaling): number =>
  service.desired.replicas[part.component] ?? part.replicas

/** "Standard, 3 brokers": the plan and the size. */
export function sizeSummary(service: Pick<Service, 'desired' | 'scaling'>): string {
  return [
    planText(service.desired.plan),
    ...service.scaling.map((part) => partText(desiredOf(service, part), part)),
  ].join(', ')
}

/** Whether its last operation failed or was cancelled, so that what runs may differ from what was requested. */
export const hasUnfinishedRequest = ({ state, operation }: Pick<Service, 'state' | 'operation'>): boolean =>
  state === 'present' && (operation?.state === 'failed' || operation?.state === 'cancelled')

/**
 * What the header says. After an unfinished request that is what runs, and `requested` names what differs from it.
 * A size that has not been observed is only named as requested.
 */
export function headerFacts(
  service: Service,
  workloads: Pick<ServiceObjects['workloads'][number], 'component' | 'title' | 'ready'>[] = [],
  revisions: Pick<Revision, 'status' | 'plan' | 'version' | 'server_version'>[] = [],
): { size: string; version: string; serverVersion: string; requested: string } {
  if (!hasUnfinishedRequest(service) || !service.installed || service.desired.suspended)
    return {
      size: sizeSummary(service),
      version: service.version,
      serverVersion: service.server_version,
      requested: '',
    }
  const { plan, version, server_version } = revisions.find(({ status }) => status === 'current') ?? service
  const size = [planText(plan)]
  const requested = plan === service.desired.plan ? [] : [planText(service.desired.plan)]
  for (const part of service.scaling) {
    // The only workload of a package may have no component label.
    const own = workloads.filter(({ component, title }) =>
      component ? component === part.component : one(title) === one(part.title),
    )
    const ready = own.reduce((sum, workload) => sum + workload.ready, 0)
    if (own.length > 0) size.push(partText(ready, part))
    if (ready !== desiredOf(service, part)) requested.push(partText(desiredOf(service, part), part))
  }
  if (version !== service.desired.version) requested.push(packageVersionText(service.desired.version))
  return { size: size.join(', '), version, serverVersion: server_version, requested: requested.join(', ') }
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

/**
 * "Uptime 100 % since 01:40." for a service that was created within the measured days, else "Uptime 99.95 % in the last
 * 30 days, down for 9 min." The observed time follows if it is much shorter than that period.
 */
export function availabilityText(
  measured: NonNullable<Service['availability']>,
  created?: { at: string; now: number },
): string {
  const { percent, days, observed_seconds, down_seconds } = measured
  if (percent === null) return serviceTexts.availabilityUnknown
  const age = created ? (created.now - Date.parse(created.at)) / 1000 : Number.POSITIVE_INFINITY
  const span = Math.min(age, days * 86_400)
  const period =
    created && span === age ? sharedTexts.since(moment(created.at, created.now)) : serviceTexts.lastDays(days)
  const uptime = serviceTexts.uptime(percent, period, down_seconds ? duration(down_seconds) : '')
  const hasGaps = span - observed_seconds > Math.max(span / 10, startSeconds)
  return hasGaps ? `${uptime} ${serviceTexts.observed(duration(observed_seconds))}` : uptime
}

/** Whether it has failed so recently that its uptime is still 100 %. */
export function isJustDown({ health, availability }: Pick<Service, 'health' | 'availability'>): boolean {
  return health.verdict === 'failed' && availability?.down_seconds === 0
}

/** Whether a container of the service has crashed, in which case its log is the most useful. */
export function hasCrashed({ health, state }: Pick<Service, 'health' | 'state'>): boolean {
  return (
    state === 'present' && ['container.exited', 'container.out_of_memory', 'storage.full'].includes(health.code ?? '')
  )
}
