/** Confirms a restart of a service's pods. */
import type { ReactElement } from 'react'
import type { Service } from '../../../api/types'
import { ConfirmDialog } from '../../../components/dialog'
import { useBaseGeneration } from '../../../lib/base-generation'
import { useFollow } from '../../../lib/follow'
import { useMayOperate } from '../../../lib/session'
import { useRestartService } from '../api/restart-service'

export function RestartDialog({
  service,
  org,
  opened,
  onClose,
}: {
  service: Service
  org: string
  opened: boolean
  onClose: () => void
}): ReactElement | null {
  const mayOperate = useMayOperate()
  const follow = useFollow(org)
  const restart = useRestartService(service.id)
  const [seen, setSeen] = useBaseGeneration(opened, service.desired.generation)
  if (!mayOperate || service.state !== 'present') return null
  const close = () => {
    restart.reset()
    onClose()
  }
  return (
    <ConfirmDialog
      title={`Restart ${service.name}?`}
      opened={opened}
      onClose={close}
      verb="Restart"
      busy={restart.isPending}
      problem={restart.error}
      onTop={(generation) => {
        restart.reset()
        setSeen(generation)
      }}
      onConfirm={() => follow(restart.mutateAsync(seen))}
    >
      <p>Its pods are replaced in a rolling restart. Values and volumes stay as they are.</p>
      <p className="gap-top">
        Clients of a pod lose their connection when it stops. A service with a single pod may be unavailable until the
        new one is ready.
      </p>
    </ConfirmDialog>
  )
}
