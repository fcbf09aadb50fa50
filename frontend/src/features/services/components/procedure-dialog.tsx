/** Confirms a procedure, with the package's description of its impact. */
import type { ReactElement } from 'react'
import type { Procedure, Service } from '../../../api/types'
import { ConfirmDialog } from '../../../components/dialog'
import { useBaseGeneration } from '../../../lib/base-generation'
import { useFollow } from '../../../lib/follow'
import { useRunProcedure } from '../api/procedures'

export function ProcedureDialog({
  service,
  org,
  procedure,
  onClose,
}: {
  service: Service
  org: string
  procedure: Procedure | null
  onClose: () => void
}): ReactElement {
  const follow = useFollow(org)
  const run = useRunProcedure(service.id)
  const [seen, setSeen] = useBaseGeneration(procedure !== null, service.desired.generation)
  const close = () => {
    run.reset()
    onClose()
  }
  return (
    <ConfirmDialog
      title={procedure ? `${procedure.title}: ${service.name}` : ''}
      opened={procedure !== null}
      onClose={close}
      verb={procedure?.title ?? ''}
      danger={Boolean(procedure?.danger)}
      busy={run.isPending}
      problem={run.error}
      onTop={(generation) => {
        run.reset()
        setSeen(generation)
      }}
      onConfirm={() => {
        if (procedure) void follow(run.mutateAsync({ name: procedure.name, seen }))
      }}
    >
      <p>{procedure?.summary}</p>
      {procedure?.danger && (
        <p className="note v-degraded gap-top">
          <span>{procedure.danger}</span>
        </p>
      )}
    </ConfirmDialog>
  )
}
