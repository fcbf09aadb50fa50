/** What is left of an uninstalled service, for how long, and the way to delete it now. */
import { type ReactElement, useState } from 'react'
import type { Service } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { Moment } from '../../../components/time'
import { useFollow } from '../../../lib/follow'
import { useMayChange } from '../../../lib/session'
import { useDeleteData } from '../api/uninstall-service'
import { serviceTexts } from '../rules/texts'

export function UndoPeriod({
  service,
}: {
  service: Pick<Service, 'restorable_until' | 'delete_data_at'>
}): ReactElement | null {
  if (!service.restorable_until) return null
  return (
    <>
      Can be restored until <Moment at={service.restorable_until} />
      {service.delete_data_at ? '; then its data is deleted.' : '.'}
    </>
  )
}

export function UninstalledNote({ service, org }: { service: Service; org: string }): ReactElement {
  const [isAsking, setAsking] = useState(false)
  const follow = useFollow(org)
  const deletion = useDeleteData(service)
  const hasData = service.data_kept.length > 0
  const noData = service.restorable_until ? 'It had no volumes.' : 'None of its data is retained.'
  return (
    <section className="note v-suspended">
      <div className="grow">
        <p>
          <b>This service is uninstalled</b>
        </p>
        <p className="dim">
          {hasData ? serviceTexts.dataKept(service.cluster.name, service.namespace) : noData}{' '}
          <UndoPeriod service={service} />
        </p>
      </div>
      {useMayChange() && (hasData || service.restorable_until) && (
        <Button small variant="danger" onClick={() => setAsking(true)}>
          Delete the data now
        </Button>
      )}
      <ConfirmDialog
        title={`Delete the data of ${service.name}?`}
        opened={isAsking}
        onClose={() => {
          deletion.reset()
          setAsking(false)
        }}
        verb="Delete the data"
        danger
        typeName={service.name}
        busy={deletion.isPending}
        problem={deletion.error}
        onConfirm={() => follow(deletion.mutateAsync())}
      >
        <p>Its volumes and passwords are deleted, and it can no longer be restored.</p>
      </ConfirmDialog>
    </section>
  )
}
