/** A maintenance window: its days, its default and its text. */
import type { UpdateWindow } from '../api/types'
import { localTimeZone } from './time-zones'

export const days = [
  ['mon', 'Monday'],
  ['tue', 'Tuesday'],
  ['wed', 'Wednesday'],
  ['thu', 'Thursday'],
  ['fri', 'Friday'],
  ['sat', 'Saturday'],
  ['sun', 'Sunday'],
] as const

/** The form's default: weekend nights in the browser's time zone. */
export const defaultWindow = (): UpdateWindow => ({
  days: ['sat', 'sun'],
  from: '02:00',
  to: '05:00',
  time_zone: localTimeZone(),
})

export function windowText({ days: chosen, from, to, time_zone }: UpdateWindow): string {
  const names = days.filter(([day]) => chosen.includes(day)).map(([, name]) => name)
  return `${names.length === days.length ? 'every day' : names.join(', ')}, ${from} to ${to} (${time_zone})`
}
