/** Confirms suspending or resuming a service. */
import type { ReactElement } from 'react'
import type { Service } from '../../../api/types'
import { ConfirmDialog } from '../../../components/dialog'
import { useFollow } from '../../../lib/follow'
import { useSuspension } from '../api/suspend-service'
import { serviceTexts } from '../rules/texts'

export function SuspendDialog({
  service,
  org,
  verb,
  onClose,
}: {
  service: Service
  org: string
  verb: 'suspend' | 'resume'
  onClose: () => void
}): ReactElement {
  const follow = useFollow(org)
  const request = useSuspension(service.id, verb)
  const others = (service.bound_by ?? []).map((each) => each.name)
  const label = verb === 'suspend' ? 'Suspend' : 'Resume'
  return (
    <ConfirmDialog
      title={`${label} ${service.name}?`}
      opened
      onClose={onClose}
      verb={label}
      busy={request.isPending}
      problem={request.error}
      onConfirm={() => follow(request.mutateAsync(others.length > 0))}
    >
      {verb === 'resume' ? (
        <p>It starts again at the size that it had, with its data and address.</p>
      ) : (
        <p>
          Its pods and schedules stop until you resume it. Volumes, values and address stay; what it holds only in
          memory is lost.
        </p>
      )}
      {verb === 'suspend' && others.length > 0 && (
        <p className="note v-degraded gap-top">
          <b>{serviceTexts.othersBound(others)}</b>
        </p>
      )}
    </ConfirmDialog>
  )
}
