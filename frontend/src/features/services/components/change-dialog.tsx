/** Shows the plan of a change that a task has put together, and applies it. */
import { type ReactElement, useState } from 'react'
import type { Service } from '../../../api/types'
import { Button } from '../../../components/button'
import { useBaseGeneration } from '../../../lib/base-generation'
import { useFollow } from '../../../lib/follow'
import { setPath } from '../../../lib/form/values'
import { useMayChange } from '../../../lib/session'
import { useChangeService } from '../api/change-service'
import type { ChangeRequest } from '../rules/change'
import { useService } from '../use-service'
import { PlanDialog } from './plan-dialog'

/** Open while there is a `request`. */
export function ChangeDialog({
  service,
  org,
  title,
  verb,
  request,
  isEditing = request !== null,
  onClose,
}: {
  service: Service
  org: string
  title: string
  verb: string
  request: ChangeRequest | null
  /** Whether the form before this dialog is open, so that an edit by someone else since then is noticed. */
  isEditing?: boolean
  onClose: () => void
}): ReactElement {
  const [seen, setSeen] = useBaseGeneration(isEditing, service.desired.generation)
  const follow = useFollow(org)
  const change = useChangeService(service.id)
  return (
    <PlanDialog
      title={title}
      service={service.id}
      request={request}
      seen={seen}
      verb={verb}
      busy={change.isPending}
      problem={change.error}
      onTop={(generation) => {
        change.reset()
        setSeen(generation)
      }}
      onClose={() => {
        change.reset()
        onClose()
      }}
      onApply={() => request && follow(change.mutateAsync({ request, seen }))}
    />
  )
}

/** A button that sets one value to true, after showing the plan. */
export function TurnOnButton({ path, label }: { path: string; label: string }): ReactElement {
  const { service, org } = useService()
  const [isAsking, setAsking] = useState(false)
  if (!useMayChange()) return <span className="small dim">Owners and members can turn it on.</span>
  return (
    <>
      <Button small onClick={() => setAsking(true)}>
        {label}
      </Button>
      <ChangeDialog
        service={service}
        org={org}
        title={`${label}: ${service.name}`}
        verb={label}
        request={isAsking ? { values: setPath({}, path, true), merge: true } : null}
        onClose={() => setAsking(false)}
      />
    </>
  )
}
