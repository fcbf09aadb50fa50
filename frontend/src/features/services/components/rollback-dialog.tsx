/** The plan of a rollback, and its confirmation. It is open while there is a revision. */
import type { ReactElement } from 'react'
import type { Service } from '../../../api/types'
import { useBaseGeneration } from '../../../lib/base-generation'
import { useFollow } from '../../../lib/follow'
import { useRollbackService } from '../api/rollback-service'
import { PlanDialog } from './plan-dialog'

export function RollbackDialog({
  service,
  org,
  revision,
  onClose,
}: {
  service: Service
  org: string
  revision: number | null
  onClose: () => void
}): ReactElement {
  const follow = useFollow(org)
  const rollback = useRollbackService(service.id)
  const [seen, setSeen] = useBaseGeneration(revision !== null, service.desired.generation)
  return (
    <PlanDialog
      title={`Roll back to revision ${revision ?? ''}`}
      service={service.id}
      verb="Roll back"
      request={revision === null ? null : { revision }}
      seen={seen}
      onTop={(generation) => {
        rollback.reset()
        setSeen(generation)
      }}
      busy={rollback.isPending}
      problem={rollback.error}
      onClose={() => {
        onClose()
        rollback.reset()
      }}
      onApply={() => revision !== null && follow(rollback.mutateAsync({ revision, seen }))}
    />
  )
}
