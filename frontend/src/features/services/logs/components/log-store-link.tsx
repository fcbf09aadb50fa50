/** The link to older logs, if the cluster has a log store. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import type { LogContainer, Service } from '../../../../api/types'
import { Icon } from '../../../../components/icon'
import { useNow } from '../../../../components/time'
import { clusterQuery } from '../../../../lib/subjects'
import { logStoreUrl } from '../rules/log-store'

export function LogStoreLink({
  service,
  shown,
  at,
}: {
  service: Service
  shown: LogContainer | undefined
  at: string | undefined
}): ReactElement | null {
  const now = useNow()
  const template = useQuery(clusterQuery(service.cluster.id)).data?.log_link
  if (!template) return null
  const place = {
    namespace: service.namespace,
    service: service.name,
    pod: shown?.pod ?? '',
    container: shown?.container ?? '',
    at,
  }
  return (
    <a className="small" href={logStoreUrl(template, place, now)} target="_blank" rel="noopener noreferrer">
      Log store <Icon name="external" />
    </a>
  )
}
