/** The four parts of the protection line: each as a word, one sentence, and what fixes it. */
import type { AlertRules, Protection, Updates, VerdictName } from '../../../api/types'
import { scheduleText } from '../backups/rules/schedule'
import { serviceTexts, protectionTexts as texts } from './texts'
import { windowText } from './updates'

export type Fix = 'enable-backups' | 'back-up' | 'scale' | 'add-channel' | 'unmute' | 'monitoring' | 'updates'

export interface Safeguard {
  verdict: VerdictName
  word: string
  text: string
  fix?: Fix
}

/** `ago` turns a time into "3 days ago". */
export function backupsSafeguard({ backups, has_volumes }: Protection, ago: (at: string) => string): Safeguard {
  if (!backups)
    return has_volumes
      ? { verdict: 'degraded', word: texts.noBackups, text: texts.backupsNotOffered }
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

export function failoverSafeguard({ failover }: Protection): Safeguard {
  if (!failover) return { verdict: 'unknown', word: 'Unknown', text: texts.failoverNotDeclared }
  return { ...modes[failover.state], text: failover.summary, fix: failover.can_scale ? 'scale' : undefined }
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
