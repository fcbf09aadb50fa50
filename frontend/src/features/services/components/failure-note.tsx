/** The last operation of a service that failed or was cancelled, with the ways to recover from it. */
import { type ReactElement, useState } from 'react'
import type { Operation, Service } from '../../../api/types'
import { Button, ButtonLink } from '../../../components/button'
import { operationTitle } from '../../../lib/operations'
import { useRollbackTarget } from '../../../lib/revisions'
import { useMayChange, useMayOperate } from '../../../lib/session'
import { useDialog } from '../use-dialog'
import { RollbackDialog } from './rollback-dialog'

export function FailureNote({
  service,
  operation,
  org,
}: {
  service: Service
  operation: Operation
  org: string
}): ReactElement {
  const { open } = useDialog()
  const [isRollingBack, setRollingBack] = useState(false)
  const canRetry = useMayOperate() && operation.error?.next.some(({ action }) => action === 'retry')
  const revision = useRollbackTarget(operation)
  const canRollBack = useMayChange() && revision !== undefined
  const hasFailed = operation.state === 'failed'
  return (
    <section className={`note v-${hasFailed ? 'failed' : 'suspended'}`} aria-labelledby="last-failure">
      <div className="grow">
        <p>
          <b id="last-failure">{operationTitle(operation)}</b>
        </p>
        {hasFailed && operation.error && <p className="dim break">{operation.error.title}</p>}
      </div>
      <div className="row">
        {canRetry && (
          <Button small onClick={() => open({ do: 'retry' })}>
            Retry
          </Button>
        )}
        {canRollBack && (
          <Button small onClick={() => setRollingBack(true)}>
            Roll back
          </Button>
        )}
        <ButtonLink small to="/o/$org/operations/$id" params={{ org, id: operation.id }}>
          View details
        </ButtonLink>
      </div>
      {isRollingBack && revision !== undefined && (
        <RollbackDialog service={service} org={org} revision={revision} onClose={() => setRollingBack(false)} />
      )}
    </section>
  )
}
