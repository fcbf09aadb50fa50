/** Texts for a service's update policy. */
import type { Updates, UpdateWindow, VerdictName } from '../../../api/types'
import { localTimeZone } from '../../../lib/time-zones'
import { serviceTexts } from './texts'

export const days = [
  ['mon', 'Monday'],
  ['tue', 'Tuesday'],
  ['wed', 'Wednesday'],
  ['thu', 'Thursday'],
  ['fri', 'Friday'],
  ['sat', 'Saturday'],
  ['sun', 'Sunday'],
] as const
export type Weekday = (typeof days)[number][0]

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

export function choiceText(updates: Updates): string {
  if (!updates.automatic) return serviceTexts.notifiedOfUpdates
  const when = updates.window ? `: ${windowText(updates.window)}` : ', at any time'
  return `${serviceTexts.updateLevels[updates.level ?? 'rollouts']} are installed automatically${when}.`
}

/** What comes before a patch or minor update. */
export const backupText = ({ backup }: Updates): string =>
  backup ? `A backup comes first. ${backup}` : serviceTexts.noBackupBeforeUpdates

/** The result of the last version that a rollout offered or the policy installed. */
export function lastUpdateText(last: NonNullable<Updates['last']>): { verdict: VerdictName; text: string } {
  const version = `${last.of_server ? 'Server version' : 'Version'} ${last.version}`
  const by = last.automatic ? ' automatically' : ''
  if (last.state === 'offered') return { verdict: 'suspended', text: `${version} is offered to this service.` }
  if (last.state === 'refused')
    return { verdict: 'suspended', text: `${version} could not be installed automatically: ${last.cause}.` }
  if (last.state === 'upgrading') return { verdict: 'progressing', text: `${version} is being installed${by}.` }
  if (last.state === 'watched')
    return { verdict: 'progressing', text: `${version} was installed${by} and is being observed.` }
  if (last.state === 'failed') {
    const back = last.rollback ? ' The portal rolled back to the previous version.' : ''
    return {
      verdict: 'failed',
      text: `${version} failed here: ${last.cause}.${back}${last.is_temporary ? ' It is retried later.' : ''}`,
    }
  }
  return { verdict: 'healthy', text: `${version} was installed${by} and is healthy.` }
}
