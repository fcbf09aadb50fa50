/** A cluster's monitoring status and the available actions. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Monitoring, PrometheusEndpoint } from '../api/types'
import { formatList } from '../lib/format'
import { useOwnerNames } from '../lib/members'
import { monitoringQuery, useChooseEndpoint } from '../lib/monitoring'
import { useMayChange } from '../lib/session'
import { Button, ButtonLink } from './button'
import { InstallMonitoring } from './install-monitoring'
import { ProblemPanel } from './problem-panel'
import { PrometheusEndpointDialog } from './prometheus-endpoint-dialog'
import { QueryView, Skeleton } from './states'

interface Of {
  cluster: string
  org: string
  isPractice: boolean
}

const placeOf = ({ namespace, service, port }: PrometheusEndpoint): string => `${namespace}/${service}:${port}`

/** Tells read-only users whom to ask. */
function WhomToAsk({ org }: { org: string }): ReactElement {
  const owners = useOwnerNames(org)
  return (
    <p className="small dim">
      Owners and members of this organization can install it.{' '}
      {owners.length > 0 && `Ask ${formatList(owners.slice(0, 3), 'or')}.`}
    </p>
  )
}

function SetupOptions({
  cluster,
  org,
  found,
}: {
  cluster: string
  org: string
  found: PrometheusEndpoint[]
}): ReactElement {
  const mayChange = useMayChange()
  const choose = useChooseEndpoint(cluster)
  if (!mayChange) return <WhomToAsk org={org} />
  return (
    <>
      <div className="row">
        <InstallMonitoring cluster={cluster} disabled={choose.isPending} />
        <PrometheusEndpointDialog cluster={cluster} />
      </div>
      {found.length > 0 && (
        <div>
          <p className="small">Or use a Prometheus that is on this cluster:</p>
          <ul className="found">
            {found.map((one) => (
              <li key={placeOf(one)} className="row apart">
                <code className="break">{placeOf(one)}</code>
                <Button
                  small
                  busy={choose.isPending && choose.variables === one}
                  disabled={choose.isPending}
                  aria-label={`Use ${placeOf(one)}`}
                  onClick={() => choose.mutate(one)}
                >
                  Use
                </Button>
              </li>
            ))}
          </ul>
        </div>
      )}
      {choose.error ? <ProblemPanel problem={choose.error} alert /> : null}
    </>
  )
}

/** The metrics source. A practice cluster simulates metrics, so there is nothing to stop. */
function Source({ monitoring, cluster, org, isPractice }: Of & { monitoring: Monitoring }): ReactElement {
  const mayChange = useMayChange()
  const forget = useChooseEndpoint(cluster)
  const { service, endpoint } = monitoring
  return (
    <>
      {service && (
        <p>
          Installed as{' '}
          <Link to="/o/$org/services/$id" params={{ org, id: service.id }}>
            {service.name}
          </Link>
        </p>
      )}
      {!service && endpoint && !isPractice && (
        <div className="row apart">
          <code className="break">{placeOf(endpoint)}</code>
          <Button small busy={forget.isPending} disabled={!mayChange} onClick={() => forget.mutate(null)}>
            Stop using it
          </Button>
        </div>
      )}
      {forget.error ? <ProblemPanel problem={forget.error} alert /> : null}
    </>
  )
}

function Shown({ monitoring, ...of }: Of & { monitoring: Monitoring }): ReactElement {
  const { cluster, org } = of
  const mayChange = useMayChange()
  const { state, detail, operation, found } = monitoring
  return (
    <>
      {detail && <p className="dim">{detail}</p>}
      {state === 'not_installed' && <SetupOptions cluster={cluster} org={org} found={found} />}
      {state === 'installing' && operation && (
        <div className="row">
          <ButtonLink small to="/o/$org/operations/$id" params={{ org, id: operation }}>
            View operation
          </ButtonLink>
        </div>
      )}
      {state !== 'installing' && <Source monitoring={monitoring} {...of} />}
      {state === 'no_rights' && mayChange && (
        <div className="row">
          <ButtonLink to="/o/$org/clusters/$id" params={{ org, id: cluster }} search={{ do: 'credential' }}>
            Replace credential
          </ButtonLink>
          {!monitoring.endpoint && <PrometheusEndpointDialog cluster={cluster} />}
        </div>
      )}
    </>
  )
}

export function MonitoringState(of: Of): ReactElement {
  const query = useQuery(monitoringQuery(of.cluster))
  return (
    <QueryView query={query} what="the monitoring" skeleton={<Skeleton height="3.5rem" />}>
      {(monitoring) => (
        <div className="stack" style={{ '--gap': 'var(--aw-3)' }} aria-live="polite">
          <Shown monitoring={monitoring} {...of} />
        </div>
      )}
    </QueryView>
  )
}
