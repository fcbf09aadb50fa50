/** An alert's subject: links to its service, its cluster and the metrics that a package's alert rule reads. */

import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Alert } from '../../../api/types'
import { alertTexts } from '../rules/texts'

export function Subject({ alert, org }: { alert: Alert; org: string }): ReactElement {
  const { service, cluster } = alert
  return (
    <>
      {service && (
        <>
          {' · '}
          <Link to="/o/$org/services/$id" params={{ org, id: service.id }}>
            {service.name}
          </Link>
          {' · '}
          <Link
            to="/o/$org/services/$id/activity"
            params={{ org, id: service.id }}
            search={{ at: alert.started_at }}
            aria-label={`Timeline of ${service.name} when it began`}
          >
            timeline
          </Link>
        </>
      )}
      {cluster && (
        <>
          {service ? ' on ' : ' · '}
          <Link to="/o/$org/clusters/$id" params={{ org, id: cluster.id }}>
            {cluster.name}
          </Link>
        </>
      )}
      {alert.page && (
        <>
          {' · '}
          <Link to={alert.page}>View details</Link>
        </>
      )}
      {alert.source === 'package' && ` · ${alertTexts.fromPackage}`}
      {alert.source === 'alertmanager' && ` · ${alertTexts.fromAlertmanager}`}
      {alert.link && (
        <>
          {' · '}
          <a href={alert.link} target="_blank" rel="noopener noreferrer">
            Open its rule
          </a>
        </>
      )}
      {service && alert.metrics && (
        <>
          {' · '}
          <Link to="/o/$org/services/$id/metrics" params={{ org, id: service.id }} search={alert.metrics}>
            Metrics at that time
          </Link>
        </>
      )}
    </>
  )
}
