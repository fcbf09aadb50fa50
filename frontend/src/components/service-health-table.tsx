/** Services with their health, each a link; `last` chooses the last column. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { ServiceSummary } from '../api/types'
import { Tile } from './tile'
import { TextWithTimes } from './time'
import { Verdict } from './verdict'

export function ServiceHealthTable({
  org,
  services,
  last,
}: {
  org: string
  services: ServiceSummary[]
  last: 'plan' | 'cluster'
}): ReactElement {
  return (
    <table className="flat tight">
      <thead>
        <tr>
          <th>Service</th>
          <th>Health</th>
          <th>{last === 'plan' ? 'Plan' : 'Cluster'}</th>
        </tr>
      </thead>
      <tbody>
        {services.map((service) => (
          <tr key={service.id}>
            <td>
              <div className="who">
                <Tile iconUrl={service.package.icon_url} />
                <span>
                  <Link className="break" to="/o/$org/services/$id" params={{ org, id: service.id }}>
                    {service.name}
                  </Link>
                  <small>
                    {service.package.title} {service.server_version || service.version}
                  </small>
                </span>
              </div>
            </td>
            <td>
              <Verdict verdict={service.health.verdict} />
              {service.health.verdict !== 'healthy' && (
                <div className="small dim">
                  <TextWithTimes text={service.health.reason} />
                </div>
              )}
            </td>
            {last === 'plan' ? (
              <td data-l="Plan">{service.plan || 'custom values'}</td>
            ) : (
              <td data-l="Cluster">{service.cluster.name}</td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
