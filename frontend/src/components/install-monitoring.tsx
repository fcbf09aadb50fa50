/** The button that installs monitoring on a cluster; first shows its objects and resource requests. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import { amounts } from '../lib/format'
import { useInstallMonitoring } from '../lib/monitoring'
import { packageQuery } from '../lib/packages'
import { Button } from './button'
import { ConfirmDialog } from './dialog'
import { QueryView, Skeleton } from './states'

/** The resource requests of the recommended plan, which is the one installed. */
function Cost(): ReactElement {
  const query = useQuery(packageQuery('monitoring'))
  return (
    <QueryView query={query} what="the resource requests" skeleton={<Skeleton height="5rem" />}>
      {({ plans }) => {
        const plan = plans.find((one) => one.recommended) ?? plans[0]
        const { cpu, memory, disk } = amounts(plan?.requests ?? null)
        return (
          <>
            <dl className="kv two">
              <dt>CPU</dt>
              <dd className="num">{cpu}</dd>
              <dt>Memory</dt>
              <dd className="num">{memory}</dd>
              <dt>Disk</dt>
              <dd className="num">{disk}, a new volume</dd>
            </dl>
            {plan?.summary && <p className="small dim">{plan.summary}</p>}
          </>
        )
      }}
    </QueryView>
  )
}

export function InstallMonitoring({ cluster, disabled }: { cluster: string; disabled: boolean }): ReactElement {
  const [asking, setAsking] = useState(false)
  const install = useInstallMonitoring(cluster)
  return (
    <>
      <Button disabled={disabled} onClick={() => setAsking(true)}>
        Install monitoring
      </Button>
      <ConfirmDialog
        title="Install monitoring?"
        opened={asking}
        onClose={() => setAsking(false)}
        verb="Install"
        busy={install.isPending}
        problem={install.error}
        onConfirm={() => install.mutate()}
      >
        <div className="stack" style={{ '--gap': 'var(--aw-3)' }}>
          <p>
            This installs Prometheus on the cluster, as the service <code>prometheus</code> in the namespace{' '}
            <code>monitoring</code>, which is created if it does not exist. It records what all pods use, in every
            namespace, and owners and members of this organization can read all of it.
          </p>
          <Cost />
        </div>
      </ConfirmDialog>
    </>
  )
}
