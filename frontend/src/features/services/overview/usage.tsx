/** A service's usage on its overview: four small plots or the current figures, and a warning of a full volume. */
import '../metrics/metrics.css'
import { useQuery } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { type ReactElement, useMemo } from 'react'
import { errorMessage } from '../../../api/client'
import type { Metrics, Service, ServiceValues } from '../../../api/types'
import { Button, ButtonLink } from '../../../components/button'
import { VerdictIcon } from '../../../components/icon'
import { Skeleton } from '../../../components/states'
import { TextWithTimes } from '../../../components/time'
import { useSharedCursor } from '../../../lib/cursor'
import { useFollow } from '../../../lib/follow'
import { setPath } from '../../../lib/form/values'
import { serviceValuesQuery } from '../../../lib/service-values'
import { useMayChange } from '../../../lib/session'
import { selectedSpan } from '../../../lib/time-span'
import { useChangeService } from '../api/change-service'
import { metricsQuery } from '../api/get-metrics'
import { UsageMeters } from '../metrics/components/current-usage-card'
import { Panel } from '../metrics/components/panel'
import { usePalette } from '../metrics/palette'
import { metricTexts } from '../metrics/rules/texts'
import { fullNodeDisk, fullVolumes } from '../metrics/rules/usage'
import { hasPlots } from '../metrics/rules/view'
import { serviceTexts } from '../rules/texts'

type VolumeSize = ServiceValues['volumes'][number]

const panels = ['cpu', 'memory', 'disk', 'restarts']

const usageQuery = (service: Service) => ({
  ...metricsQuery(service.id, { panel: panels }),
  refetchInterval: 60_000,
  retry: false,
})

/** Expands the volumes to the size that the portal suggests. */
function ExpandButton({ service, org, volume }: { service: Service; org: string; volume: VolumeSize }): ReactElement {
  const follow = useFollow(org)
  const change = useChangeService(service.id)
  const request = { values: setPath({}, volume.path, volume.larger), merge: true }
  const expand = () => follow(change.mutateAsync({ request, seen: service.desired.generation }))
  return (
    <div className="stack" style={{ '--gap': 'var(--aw-1)' }}>
      <Button small busy={change.isPending} onClick={expand}>
        {metricTexts.expandTo(volume.larger)}
      </Button>
      {change.error && (
        <p className="small break" role="alert">
          {errorMessage(change.error)}
        </p>
      )}
    </div>
  )
}

export function VolumeNote({ service, org }: { service: Service; org: string }): ReactElement | null {
  const { data } = useQuery(usageQuery(service))
  const mayChange = useMayChange()
  const volumes = data?.now.volumes ?? []
  const mayBeFull = /^(storage\.full|role\.)/.test(service.health.code ?? '')
  const values = useQuery({ ...serviceValuesQuery(service.id), enabled: mayBeFull, refetchInterval: 15_000 })
  const full = mayBeFull ? values.data?.volumes.find((volume) => volume.is_full) : undefined
  const sharesDisk = volumes.some((volume) => volume.shares_disk && full?.claims.includes(volume.name))
  const own = full ? !sharesDisk : fullVolumes(volumes) !== null
  const title = full ? metricTexts.stoppedByFullVolume : (fullVolumes(volumes) ?? fullNodeDisk(volumes))
  if (!title) return null
  const verdict = full ? 'failed' : 'degraded'
  return (
    <section className={`note v-${verdict}`} role="status">
      <VerdictIcon verdict={verdict} label="Warning" />
      <div className="grow">
        <p className="break">
          <b>{title}</b>
        </p>
        <p className="dim">
          {own ? (full ? metricTexts.expandToRecover : metricTexts.cannotWrite) : metricTexts.freeTheNode}
        </p>
      </div>
      {mayChange && own && full && <ExpandButton service={service} org={org} volume={full} />}
      {mayChange && own && !full && (
        <ButtonLink small to="/o/$org/services/$id/settings/plan" params={{ org, id: service.id }}>
          Expand storage
        </ButtonLink>
      )}
    </section>
  )
}

/** Selecting a range opens it on the Metrics tab. */
function Plots({ metrics, service, org }: { metrics: Metrics; service: Service; org: string }): ReactElement {
  const palette = usePalette()
  const cursor = useSharedCursor()
  const navigate = useNavigate()
  const { times, from, to } = metrics
  const ends = useMemo<[number, number]>(() => [Date.parse(from) / 1000, Date.parse(to) / 1000], [from, to])
  const marks = useMemo(() => [], [])
  const open = (search = {}) =>
    void navigate({ to: '/o/$org/services/$id/metrics', params: { org, id: service.id }, search })
  const acts = {
    onPart: (begin: number, end: number) => open(selectedSpan({}, begin, end) ?? {}),
    onWhole: () => open(),
    onOpen: () => open(),
  }
  return (
    <div className="stack" style={{ '--gap': 'var(--aw-1)' }}>
      <div className="panels four">
        {metrics.panels.map((panel) => (
          <Panel key={panel.id} panel={panel} common={{ times, ends, marks, palette, cursor, acts, isSmall: true }} />
        ))}
      </div>
      <p className="small faint">
        The last hour{metrics.state === 'simulated' && ', simulated by the practice cluster'}.
      </p>
    </div>
  )
}

export function Usage({ service, org }: { service: Service; org: string }): ReactElement {
  const { data, error } = useQuery(usageQuery(service))
  const mayChange = useMayChange()
  if (data && hasPlots(data)) return <Plots metrics={data} service={service} org={org} />
  if (!data && !error) return <Skeleton height="11rem" />
  const lacksMonitoring = data?.state === 'not_installed'
  return (
    <section className="card" aria-labelledby="usage">
      <header>
        <h2 id="usage">Current usage</h2>
        <span className="dim small grow">
          {lacksMonitoring ? serviceTexts.noMonitoring : <TextWithTimes text={data?.detail ?? errorMessage(error)} />}
        </span>
        {lacksMonitoring && mayChange && (
          <ButtonLink small to="/o/$org/services/$id/metrics" params={{ org, id: service.id }}>
            Set up monitoring
          </ButtonLink>
        )}
      </header>
      {data && (
        <div className="pad usage-row">
          <UsageMeters now={data.now} />
        </div>
      )}
    </section>
  )
}
