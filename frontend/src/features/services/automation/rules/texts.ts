/** The texts of a service's automation. */
import type { Automation, PolicyAction, VerdictName } from '../../../../api/types'

export const automationTexts = {
  noActions: 'No policy has acted yet.',
  noSchedules: 'Scale, suspend or resume the service at set times.',
  leaving: 'Being removed.',
  stopped: 'Stopped after 3 failures.',
  whoMay: 'Owners, members and operators can change this.',
}

const outcomes: Record<string, { verdict: VerdictName; word: string }> = {
  succeeded: { verdict: 'healthy', word: 'Succeeded' },
  failed: { verdict: 'failed', word: 'Failed' },
  refused: { verdict: 'failed', word: 'Refused' },
  cancelled: { verdict: 'suspended', word: 'Cancelled' },
  superseded: { verdict: 'suspended', word: 'Superseded' },
  skipped: { verdict: 'suspended', word: 'Skipped' },
  suggested: { verdict: 'degraded', word: 'Suggested' },
}

export const outcomeOf = ({ outcome }: PolicyAction) =>
  outcomes[outcome] ?? { verdict: 'progressing' as const, word: 'Running' }

export const overrideText = ({ value, own }: Automation['overrides'][number]): string =>
  `is ${value}, set by a policy. Your own value is ${own}; changing it overrides the policy’s value.`
