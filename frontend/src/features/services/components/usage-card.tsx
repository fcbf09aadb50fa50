/** A service's current usage on its overview, with a warning before a volume is full. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Service } from '../../../api/types'
import { ButtonLink } from '../../../components/button'
import { VerdictIcon } from '../../../components/icon'
import { Skeleton } from '../../../components/states'
import { useMayChange } from '../../../lib/session'
import { metricsQuery } from '../api/get-metrics'
import { CurrentUsageCard } from '../metrics/components/current-usage-card'
import { fullVolumes } from '../metrics/rules/usage'

/** The panels that supply current usage when the cluster does not report it. */
const usageQuery = (service: Service) => ({
  ...metricsQuery(service.id, { panel: ['cpu', 'memory', 'disk'] }),
  enabled: service.state === 'present',
  refetchInterval: 60_000,
  retry: false,
})

export function VolumeNote({ service, org }: { service: Service; org: string }): ReactElement | null {
  const { data } = useQuery(usageQuery(service))
  const mayChange = useMayChange()
  const title = data && fullVolumes(data.now.volumes)
  if (!title || service.state !== 'present') return null
  return (
    <section className="note v-degraded" role="status">
      <VerdictIcon verdict="degraded" label="Warning" />
      <div className="grow">
        <p className="break">
          <b>{title}</b>
        </p>
        <p className="dim">
          When it is full the service cannot write. Delete unneeded data, or set a larger volume in its values: it is
          expanded while the service runs.
        </p>
      </div>
      {mayChange && (
        <ButtonLink small to="/o/$org/services/$id/values" params={{ org, id: service.id }} search={{ do: 'change' }}>
          Change values
        </ButtonLink>
      )}
    </section>
  )
}

export function UsageCard({ service, org }: { service: Service; org: string }): ReactElement | null {
  const { data, isError } = useQuery(usageQuery(service))
  if (service.state !== 'present' || isError) return null
  if (!data)
    return (
      <section className="card" aria-hidden="true">
        <div className="pad">
          <Skeleton height="9rem" />
        </div>
      </section>
    )
  return (
    <CurrentUsageCard now={data.now}>
      <Link className="end small" to="/o/$org/services/$id/metrics" params={{ org, id: service.id }}>
        Metrics
      </Link>
    </CurrentUsageCard>
  )
}
