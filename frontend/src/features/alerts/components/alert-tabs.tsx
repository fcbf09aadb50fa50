/** The tabs of the alerts and channels pages. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { Tabs } from '../../../components/page'

export function AlertTabs({ org }: { org: string }): ReactElement {
  return (
    <Tabs label="Alerts">
      <Link
        to="/o/$org/alerts"
        params={{ org }}
        activeOptions={{ exact: true, includeSearch: false }}
        activeProps={{ 'aria-current': 'page' }}
      >
        Alerts
      </Link>
      <Link to="/o/$org/alerts/channels" params={{ org }} activeProps={{ 'aria-current': 'page' }}>
        Channels
      </Link>
    </Tabs>
  )
}
