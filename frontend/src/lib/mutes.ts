/** The duration and scope of mutes. */

import type { Mute, Service } from '../api/types'
import { capitalize, formatList, twoDigits } from './format'
import { sharedTexts } from './texts'

const hour = 3_600_000
/** The preset durations. */
export const muteLengths = [
  { label: 'For 1 hour', ms: hour },
  { label: 'For 8 hours', ms: 8 * hour },
  { label: 'For 1 day', ms: 24 * hour },
]
/** The maximum duration of a mute, in days. */
export const maxMuteLength = 90

/** An instant as a date-time input value, in the browser's time zone. */
export function toLocalField(ms: number): string {
  const date = new Date(ms)
  const day = `${date.getFullYear()}-${twoDigits(date.getMonth() + 1)}-${twoDigits(date.getDate())}`
  return `${day}T${twoDigits(date.getHours())}:${twoDigits(date.getMinutes())}`
}

/** Tomorrow at 08:00, the start of the working day. */
export function tomorrowMorning(now: number): number {
  const date = new Date(now)
  return new Date(date.getFullYear(), date.getMonth(), date.getDate() + 1, 8).getTime()
}

/** The validation error for a mute's end time; empty if valid. */
export function muteEndError(ms: number, now: number): string {
  if (Number.isNaN(ms)) return sharedTexts.muteWithoutEnd
  if (ms <= now) return sharedTexts.muteEndsInPast
  return ms > now + maxMuteLength * 24 * hour ? sharedTexts.muteTooLong(maxMuteLength) : ''
}

/** A mute's scope, with the names of its service and cluster. */
export function muteScopeText(mute: Mute, nameOf: (id: string) => string | undefined): string {
  const where = [
    mute.service && (nameOf(mute.service) ?? 'a service'),
    mute.package && `every ${mute.package}`,
    mute.cluster && `${mute.service || mute.package ? 'on' : 'everything on'} ${nameOf(mute.cluster) ?? 'a cluster'}`,
  ].filter(Boolean)
  const phrase = where.length > 0 ? where.join(' ') : 'everything'
  const startsWithName = mute.service && nameOf(mute.service) // names keep their case
  const what = startsWithName ? phrase : capitalize(phrase)
  return mute.severity.length > 0 ? `${what}, ${formatList(mute.severity)} only` : what
}

/** The longest-lasting mute that covers all alerts of a service; mutes limited to some severities do not count. */
export function muteOf(service: Pick<Service, 'id' | 'cluster' | 'package'>, mutes: Mute[]): Mute | null {
  const [last] = mutes
    .filter(
      (mute) =>
        mute.severity.length === 0 &&
        (!mute.service || mute.service === service.id) &&
        (!mute.cluster || mute.cluster === service.cluster.id) &&
        (!mute.package || mute.package === service.package.name),
    )
    .sort((a, b) => Date.parse(b.until) - Date.parse(a.until))
  return last ?? null
}
