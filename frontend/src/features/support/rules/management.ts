/** Which incidents come first, which a customer still sees, and when a page polls. */
import type { Incident, ProviderAction, ServiceIncident, VerdictName } from '../../../api/types'
import { isActive } from '../../../lib/operations'
import { severities, severityVerdict } from '../../../lib/severities'

const NOTICE_MS = 3_600_000

const isOver = ({ state }: ServiceIncident) => state === 'recovered' || state === 'resolved'
const urgency = (incident: Incident) => (isOver(incident) ? severities.length : severities.indexOf(incident.severity))

/** Critical first, recovered last, otherwise oldest first. Acknowledging does not move a row. */
export const byUrgency = (first: Incident, second: Incident): number =>
  urgency(first) - urgency(second) || Date.parse(first.started_at) - Date.parse(second.started_at)

export const incidentVerdict = (incident: ServiceIncident): VerdictName =>
  isOver(incident) ? 'healthy' : (severityVerdict[incident.severity] ?? 'unknown')

/** The current incidents of a service. Without any, the last one for an hour after its recovery or its last update. */
export function noticedIncidents(incidents: ServiceIncident[], now: number): ServiceIncident[] {
  const current = incidents.filter((incident) => !isOver(incident))
  if (current.length > 0) return current
  const isRecent = (at: string | null | undefined) => Boolean(at && now - Date.parse(at) < NOTICE_MS)
  return incidents.filter(({ recovered_at, updates }) => isRecent(recovered_at) || isRecent(updates[0]?.at)).slice(0, 1)
}

/** The end of an action is not announced to the provider, so pages poll while one runs. */
export const actionPollInterval = (actions: ProviderAction[] = []): number | false => actions.some(isActive) && 2000
