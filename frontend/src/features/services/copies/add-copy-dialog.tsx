/** Chooses the cluster for a further copy of a service. */
import type { ReactElement } from 'react'
import { ConfirmDialog } from '../../../components/dialog'
import { useFollow } from '../../../lib/follow'
import { useAddCopy } from '../api/copies'
import { useOtherCluster } from '../components/other-cluster'
import { useService } from '../use-service'

export function AddCopyDialog({ taken, onClose }: { taken: string[]; onClose: () => void }): ReactElement {
  const { service, org } = useService()
  const { cluster, field } = useOtherCluster(org, taken)
  const add = useAddCopy(service.id)
  const follow = useFollow(org)
  return (
    <ConfirmDialog
      title={`Run ${service.name} on another cluster`}
      opened
      onClose={onClose}
      verb="Install"
      disabled={!cluster}
      busy={add.isPending}
      problem={add.error}
      onConfirm={() => cluster && follow(add.mutateAsync(cluster))}
    >
      <p>It gets the version, values and secrets that it has on {service.cluster.name}. Policies are not copied.</p>
      {field}
    </ConfirmDialog>
  )
}
