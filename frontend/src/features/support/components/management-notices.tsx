/** On every tab of a service: that its provider manages it, and what the provider says about an incident. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { VerdictIcon } from '../../../components/icon'
import { useNow } from '../../../components/time'
import { managementQuery } from '../api/management'
import { incidentVerdict, noticedIncidents } from '../rules/management'
import { IncidentStory } from './incident-story'

export function ManagedByProvider({ service, org }: { service: string; org: string }): ReactNode {
  const { data } = useQuery(managementQuery(service))
  if (!data?.grant) return null
  return (
    <>
      {' · '}
      <Link to="/o/$org/services/$id/settings/support" params={{ org, id: service }}>
        managed by {data.offer.provider_name}
      </Link>
    </>
  )
}

export function ManagementNotices({ service }: { service: string }): ReactNode {
  const { data } = useQuery(managementQuery(service))
  const now = useNow()
  if (!data?.grant) return null
  return (
    <>
      {data.grant.note && (
        <p className="note v-degraded" role="status">
          <VerdictIcon verdict="degraded" />
          <span className="grow break">{data.grant.note}</span>
        </p>
      )}
      {noticedIncidents(data.grant.incidents, now).map((incident) => (
        <section
          key={incident.id}
          className={`note v-${incidentVerdict(incident)}`}
          aria-label={`Incident: ${incident.cause}`}
        >
          <VerdictIcon verdict={incidentVerdict(incident)} />
          <div className="grow break">
            <p>
              <b>
                Incident reported to {data.offer.provider_name}: {incident.cause}
              </b>
            </p>
            <IncidentStory incident={incident} />
          </div>
        </section>
      ))}
    </>
  )
}
