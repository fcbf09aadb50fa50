/** The Add-ons tab of a cluster: monitoring and the log store. */

import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { monitoringQuery } from '../../lib/monitoring'
import { MonitoringCard } from './components/monitoring-card'
import { SettingCard } from './components/setting-card'
import { useCluster } from './use-cluster'

export function AddOnsPage(): ReactElement {
  const { org, cluster } = useCluster()
  // The monitoring card grows when it has loaded; nothing stands below it until then, to avoid layout shift.
  const { isPending } = useQuery(monitoringQuery(cluster.id))
  return (
    <>
      <MonitoringCard cluster={cluster} org={org} />
      {!isPending && (
        <SettingCard
          title="Log store"
          verb={cluster.log_link ? 'Change the link' : 'Link a log store'}
          dialog="log-store"
        >
          {cluster.log_link ||
            'If a log store keeps older logs of this cluster, the logs of its services can link to it.'}
        </SettingCard>
      )}
    </>
  )
}
