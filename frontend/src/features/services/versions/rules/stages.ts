/** How the stages of a version are shown, and what a person can decide in each. */
import type { ModelVersion } from '../../../../api/types'

export const stages = {
  checking: ['progressing', 'Checking'],
  waiting: ['suspended', 'Waiting'],
  building: ['progressing', 'Building'],
  starting: ['progressing', 'Starting'],
  canary: ['progressing', 'Canary'],
  promoting: ['progressing', 'Promoting'],
  live: ['healthy', 'Live'],
  retired: ['suspended', 'Retired'],
  rejected: ['degraded', 'Rejected'],
  rolled_back: ['degraded', 'Rolled back'],
  failed: ['failed', 'Failed'],
  superseded: ['suspended', 'Superseded'],
} as const

export const decisions = {
  Approve: [
    'approve',
    'Once it has all approvals, it is built and gets traffic. Your approval applies only to these files.',
  ],
  Reject: ['reject', 'It gets no more traffic, and the live version stays.'],
  Stop: ['reject', 'All requests fail until another version is live. None can start while the pods of this one fail.'],
  Promote: ['promote', 'The canary ends early, and this version gets all requests.'],
  Restore: ['promote', 'It has been live before, so it gets all requests as soon as it has started.'],
  Retry: ['promote', 'It goes through thresholds, approval and canary again.'],
} as const
export type Decision = keyof typeof decisions

export function decisionsFor(version: ModelVersion, email: string, isUnhealthy: boolean): Decision[] {
  const { stage, approvals, approvals_missing } = version
  if (stage === 'live') return isUnhealthy ? ['Stop'] : []
  if (stage === 'canary') return ['Promote', 'Reject']
  if (approvals_missing > 0 && !approvals.some((one) => one.email === email)) return ['Approve', 'Reject']
  if (stage === 'waiting' || stages[stage][0] === 'progressing') return ['Reject']
  return [version.was_live ? 'Restore' : 'Retry']
}
