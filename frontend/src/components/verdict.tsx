/** A verdict as icon, colour and label, always together. */
import type { ReactElement, ReactNode } from 'react'
import type { OperationState, VerdictName } from '../api/types'
import { sharedTexts } from '../lib/texts'
import { VerdictIcon } from './icon'

export const verdictLabels: Record<VerdictName, string> = {
  healthy: 'Healthy',
  progressing: 'Progressing',
  degraded: 'Degraded',
  failed: 'Failed',
  suspended: 'Suspended',
  unknown: 'Unknown',
}
/** Worst first, as lists show them. */
export const verdictOrder: VerdictName[] = ['failed', 'degraded', 'unknown', 'progressing', 'suspended', 'healthy']

export function Verdict({ verdict, children }: { verdict: VerdictName; children?: ReactNode }): ReactElement {
  return (
    <span className={`v v-${verdict}`}>
      <VerdictIcon verdict={verdict} />
      {children ?? verdictLabels[verdict]}
    </span>
  )
}

const fits = {
  fits: { verdict: 'healthy', word: sharedTexts.fits },
  risk: { verdict: 'degraded', word: sharedTexts.fitsWithRisk },
  no: { verdict: 'failed', word: sharedTexts.doesNotFit },
} as const

/** Whether a package fits a cluster; reuses three of the verdict icons. */
export function Fit({ verdict }: { verdict: keyof typeof fits }): ReactElement {
  return <Verdict verdict={fits[verdict].verdict}>{fits[verdict].word}</Verdict>
}

const operationStyles: Record<OperationState, { verdict: VerdictName; word: string }> = {
  queued: { verdict: 'progressing', word: 'Waiting to start' },
  running: { verdict: 'progressing', word: 'Running' },
  verifying: { verdict: 'progressing', word: 'Verifying' },
  cancelling: { verdict: 'progressing', word: 'Cancelling' },
  succeeded: { verdict: 'healthy', word: 'Done' },
  failed: { verdict: 'failed', word: 'Failed' },
  cancelled: { verdict: 'suspended', word: sharedTexts.cancelled },
  superseded: { verdict: 'suspended', word: 'Superseded by a newer request' },
}

/** An operation's state as icon and label. */
export function OperationBadge({ state }: { state: OperationState }): ReactElement {
  return <Verdict verdict={operationStyles[state].verdict}>{operationStyles[state].word}</Verdict>
}

/** The verdict icon for an operation's state. */
export function operationVerdict(state: OperationState): VerdictName {
  return operationStyles[state].verdict
}
