/** The texts shown for an alert. */
import type { Alert } from '../../../api/types'
import type { MuteTarget } from '../../../lib/alerts'
import { severities } from '../../../lib/severities'

export interface MuteSubject {
  name: string
  target: MuteTarget
  isCluster: boolean
}

/** What to mute for an alert: its service, else its cluster. An alert about the portal itself has neither. */
export function muteSubjectOf({ service, cluster }: Pick<Alert, 'service' | 'cluster'>): MuteSubject | null {
  if (service) return { name: service.name, target: { service: service.id }, isCluster: false }
  if (cluster) return { name: cluster.name, target: { cluster: cluster.id }, isCluster: true }
  return null
}

/** Open alerts by severity, worst first; empty severities are omitted. */
export function bySeverity(alerts: Alert[]): { severity: Alert['severity']; alerts: Alert[] }[] {
  return severities
    .map((severity) => ({ severity, alerts: alerts.filter((alert) => alert.severity === severity) }))
    .filter((group) => group.alerts.length > 0)
}
