/** The four parts of the protection line: each as a word, one sentence, and what fixes it. */
import type { AlertRules, Protection, Updates, VerdictName } from '../../../api/types'
import { storageTexts } from '../../../lib/backup-storage'
import { windowText } from '../../../lib/maintenance-window'
import { scheduleText } from '../backups/rules/schedule'
import { serviceTexts, protectionTexts as texts } from './texts'

export type Fix =
  | 'enable-backups'
  | 'open-backups'
  | 'back-up'
  | 'scale'
  | 'test-failover'
  | 'add-channel'
  | 'unmute'
  | 'monitoring'
  | 'updates'

export interface Safeguard {
  verdict: VerdictName
  word: string
  text: string
  fix?: Fix
}

/** Whether the portal backs its volumes up, could do so, or has done so. */
export const offersVolumeBackups = ({ volume_backups }: Protection): boolean =>
  volume_backups.state !== 'unsupported' || volume_backups.last_at !== null

function volumesSafeguard({ state, detail, schedule, last_at, note = '' }: Protection['volume_backups']): Safeguard {
  const fix = 'open-backups'
  if (state === 'on' && detail) return { verdict: 'failed', word: 'Failing', text: detail, fix }
  if (state === 'on' && last_at)
    return { verdict: 'healthy', word: 'On', text: `${scheduleText(schedule)}. ${note}`.trim() }
  const text = state === 'on' ? texts.noneTaken : state === 'off' ? texts.backupsOff : storageTexts.ownerSets
  return { verdict: 'degraded', word: texts.noBackups, text, fix }
}

/** `ago` turns a time into "3 days ago". */
export function backupsSafeguard(protection: Protection, ago: (at: string) => string): Safeguard {
  const { backups, volume_backups, has_volumes } = protection
  const hasOwn = backups?.paths && backups.state !== 'off'
  if (volume_backups.state === 'on' || (volume_backups.state !== 'unsupported' && !hasOwn))
    return volumesSafeguard(volume_backups)
  if (!backups || (volume_backups.is_continuous && !hasOwn))
    return has_volumes
      ? { verdict: 'degraded', word: texts.noBackups, text: volume_backups.detail || texts.backupsNotOffered }
      : { verdict: 'suspended', word: texts.noBackups, text: texts.noVolumes }
  if (backups.state === 'off')
    return { verdict: 'degraded', word: texts.noBackups, text: texts.backupsOff, fix: 'enable-backups' }
  if (backups.state === 'scheduled')
    return { verdict: 'healthy', word: 'On', text: texts.scheduled(scheduleText(backups.schedule)) }
  // Without a destination, only the package can say what such a backup protects against.
  const limits = backups.paths ? '' : backups.summary
  return backups.last_at
    ? { verdict: 'suspended', word: 'On demand', text: texts.lastBackup(ago(backups.last_at), limits), fix: 'back-up' }
    : { verdict: 'degraded', word: texts.noBackups, text: texts.noneTaken, fix: 'back-up' }
}

const modes = {
  automatic: { verdict: 'healthy', word: 'Automatic' },
  manual: { verdict: 'suspended', word: 'Manual only' },
  none: { verdict: 'suspended', word: 'Off' },
} as const

/** `canTest`: the service has the procedure that tests its failover. */
export function failoverSafeguard({ failover }: Protection, canTest = false): Safeguard {
  if (!failover) return { verdict: 'unknown', word: 'Unknown', text: texts.failoverNotDeclared }
  const test = canTest ? 'test-failover' : undefined
  return { ...modes[failover.state], text: failover.summary, fix: failover.can_scale ? 'scale' : test }
}

export function alertsSafeguard(channels: number, isMuted: boolean, rules: AlertRules['state'] | undefined): Safeguard {
  if (channels === 0) return { verdict: 'degraded', word: 'Off', text: texts.noChannel, fix: 'add-channel' }
  if (isMuted) return { verdict: 'suspended', word: 'Muted', text: texts.muted, fix: 'unmute' }
  if (rules === 'not_installed')
    return { verdict: 'healthy', word: 'Health only', text: texts.rulesNeedMonitoring, fix: 'monitoring' }
  return { verdict: 'healthy', word: 'On', text: texts.channels(channels) }
}

/** `available` is the version that the service could be upgraded to. */
export function updatesSafeguard(
  { automatic, level, window, problem }: Updates,
  available: string | undefined,
): Safeguard {
  if (!automatic) return { verdict: 'suspended', word: 'Manual', text: texts.manualUpdates(available), fix: 'updates' }
  if (problem) return { verdict: 'degraded', word: 'Stopped', text: problem, fix: 'updates' }
  const text = texts.automaticUpdates(serviceTexts.updateLevels[level ?? 'rollouts'], window ? windowText(window) : '')
  return { verdict: 'healthy', word: 'Automatic', text }
}
