/** Alert severities: order, label and icon. */
import type { Severity, VerdictName } from '../api/types'

/** Worst first. */
export const severities: Severity[] = ['critical', 'warning', 'info']

export const severityLabels: Record<Severity, string> = {
  critical: 'Critical',
  warning: 'Warning',
  info: 'Information',
}

/** The verdict icon for a severity; informational alerts have none. */
export const severityVerdict: Record<Severity, VerdictName | null> = {
  critical: 'failed',
  warning: 'degraded',
  info: null,
}
