/** Below the state of a service: its open alerts, and until when they are muted. */
import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Alert, Service } from '../../../api/types'
import { Until } from '../../../components/time'
import { alertsQuery, mutesQuery } from '../../../lib/alerts'
import { muteOf } from '../../../lib/mutes'

/** Health alerts get a generic label, since the health is shown just above; other alerts show their title. */
function alertText(alert: Alert): string {
  const what = alert.source === 'health' ? 'Alert open' : alert.title
  if (!alert.acknowledged_at) return what
  return `${what}, acknowledged${alert.acknowledged_by ? ` by ${alert.acknowledged_by}` : ''}`
}

export function AlertLine({ service, org }: { service: Service; org: string }): ReactElement | null {
  const alerts =
    useInfiniteQuery(alertsQuery(org, { state: 'open', service: service.id })).data?.pages[0]?.results ?? []
  const mute = muteOf(service, useQuery(mutesQuery(org)).data ?? [])
  if (alerts.length === 0 && !mute) return null
  return (
    <>
      {alerts.map((alert) => (
        <p className="small break" key={alert.id}>
          <Link to="/o/$org/inbox" params={{ org }} search={{ service: service.id }}>
            {alertText(alert)}
          </Link>
        </p>
      ))}
      {mute && (
        <p className="small dim">
          Alerts muted until <Until at={mute.until} /> ·{' '}
          <Link to="/o/$org/inbox" params={{ org }}>
            Unmute in the Inbox
          </Link>
        </p>
      )}
    </>
  )
}
