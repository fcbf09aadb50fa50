/** Confirms a probe of a service, or a run of its chart's tests. */
import type { ReactElement } from 'react'
import type { Service } from '../../../api/types'
import { ConfirmDialog } from '../../../components/dialog'
import { useFollow } from '../../../lib/follow'
import { type Check, useCheckService } from '../api/check-service'

export function CheckDialog({
  service,
  org,
  check,
  onClose,
}: {
  service: Service
  org: string
  check: Check
  onClose: () => void
}): ReactElement {
  const follow = useFollow(org)
  const request = useCheckService(service.id, check)
  const isProbe = check === 'probe'
  return (
    <ConfirmDialog
      title={isProbe ? `Probe ${service.name}?` : `Run the tests of ${service.name}?`}
      opened
      onClose={onClose}
      verb={isProbe ? 'Probe' : 'Run tests'}
      busy={request.isPending}
      problem={request.error}
      onConfirm={() => follow(request.mutateAsync())}
    >
      <p>
        {isProbe
          ? 'The portal connects as a client would, and updates the health status. Your data is not changed.'
          : 'Helm runs the tests that come with the chart. They start pods, and may write to the service.'}
      </p>
    </ConfirmDialog>
  )
}
