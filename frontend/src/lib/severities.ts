/** How severe an alert is: its order, word and shape. */
import type { Severity, VerdictName } from '../api/types'

/** Worst first. */
export const severities: Severity[] = ['critical', 'warning', 'info']

export const severityLabels: Record<Severity, string> = {
  critical: 'Critical',
  warning: 'Warning',
  info: 'Information',
}

/** The shape that a severity borrows from the verdicts; information has none. */
export const severityVerdict: Record<Severity, VerdictName | null> = {
  critical: 'failed',
  warning: 'degraded',
  info: null,
}
