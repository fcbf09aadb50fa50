/** The values that a service has taken from its cluster, and the change that takes the current ones. */
import { type ReactElement, useState } from 'react'
import type { Service, ServiceValues } from '../../../api/types'
import { Button } from '../../../components/button'
import { CodeBlock } from '../../../components/code-block'
import { useBaseGeneration } from '../../../lib/base-generation'
import { useFollow } from '../../../lib/follow'
import { toYaml } from '../../../lib/form/yaml'
import { useMayChange } from '../../../lib/session'
import { useChangeService } from '../api/change-service'
import { PlanDialog } from '../components/plan-dialog'

const request = { use_cluster_settings: true, merge: true }

interface Props {
  service: Service
  org: string
  values: ServiceValues
}

export function ClusterValuesCard({ service, org, values }: Props): ReactElement | null {
  const [isOpen, setOpen] = useState(false)
  const [seen, setSeen] = useBaseGeneration(isOpen, service.desired.generation)
  const change = useChangeService(service.id)
  const follow = useFollow(org)
  const mayChange = useMayChange()
  const taken = toYaml(values.cluster_values ?? {})
  const isOutdated = values.has_outdated_cluster_settings && service.state === 'present'
  if (!taken && !isOutdated) return null
  return (
    <section className="card" aria-labelledby="of-cluster">
      <header>
        <h2 id="of-cluster">From the cluster</h2>
        <span className="faint small">custom values override these</span>
      </header>
      <div className="pad stack">
        {taken && <CodeBlock text={taken} label="the values from the cluster" />}
        {isOutdated && (
          <div className="row">
            <span className="grow dim">The settings of {service.cluster.name} have changed.</span>
            <Button small disabled={!mayChange} onClick={() => setOpen(true)}>
              Use the cluster's settings
            </Button>
          </div>
        )}
      </div>
      <PlanDialog
        title="Use the cluster's settings"
        service={service.id}
        verb="Apply"
        request={isOpen ? request : null}
        seen={seen}
        onTop={(generation) => {
          change.reset()
          setSeen(generation)
        }}
        busy={change.isPending}
        problem={change.error}
        onClose={() => {
          setOpen(false)
          change.reset()
        }}
        onApply={() => follow(change.mutateAsync({ request, seen }))}
      />
    </section>
  )
}
