/** Texts for a service's update policy. */
import type { Updates, VerdictName } from '../../../api/types'
import { windowText } from '../../../lib/maintenance-window'
import { serviceTexts } from './texts'

const whenText = (hours: Updates['window']): string => (hours ? `: ${windowText(hours)}` : ', at any time')

export function choiceText(updates: Updates): string {
  const { managed } = updates
  if (!updates.automatic && managed)
    return managed.needs_approval
      ? `${managed.provider} manages this service. Rollouts skip it, because each update needs approval.`
      : `${managed.provider} manages this service, and installs what it rolls out${whenText(managed.window)}.`
  if (!updates.automatic) return serviceTexts.notifiedOfUpdates
  const when = whenText(updates.window)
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
