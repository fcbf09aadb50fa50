/** Uninstall: the data is kept by default; deleting it requires typing the name. */

import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { Service } from '../../../api/types'
import { ConfirmDialog } from '../../../components/dialog'
import { RemovalList } from '../../../components/removal-list'
import { useBaseGeneration } from '../../../lib/base-generation'
import { useFollow } from '../../../lib/follow'
import { removalQuery } from '../../../lib/removal'
import { useUninstallService } from '../api/uninstall-service'
import { serviceTexts } from '../rules/texts'

type Choice = 'keep' | 'delete' | 'forget'

export function UninstallDialog({
  service,
  org,
  opened,
  onClose,
}: {
  service: Service
  org: string
  opened: boolean
  onClose: () => void
}): ReactElement {
  const [choice, setChoice] = useState<Choice>('keep')
  const follow = useFollow(org)
  const uninstall = useUninstallService(service.id)
  const [seen, setSeen] = useBaseGeneration(opened, service.desired.generation)
  const { data: removal } = useQuery({ ...removalQuery('services', service.id), enabled: opened })
  const others = service.bound_by ?? []
  const silent = removal?.is_current === false
  const deleteData = choice === 'delete'
  const verbs = { keep: 'Uninstall', delete: 'Uninstall and delete the data', forget: 'Remove from the list' }
  const bodies = {
    keep: { delete_data: false },
    delete: { delete_data: true, confirm: service.name },
    forget: { delete_data: false, forget: true },
  }
  const close = () => {
    setChoice('keep')
    uninstall.reset()
    onClose()
  }
  const act = (how: Choice) =>
    follow(uninstall.mutateAsync({ ...bodies[how], ...(others.length > 0 ? { force: true } : {}), seen }))
  if (service.installed === false) {
    return (
      <ConfirmDialog
        title={`Remove ${service.name} from the list?`}
        opened={opened}
        onClose={close}
        verb={verbs.forget}
        busy={uninstall.isPending}
        problem={uninstall.error}
        onConfirm={() => act('keep')}
      >
        <p>It was never installed: {service.cluster.name} has none of its objects, and nothing there is changed.</p>
      </ConfirmDialog>
    )
  }
  return (
    <ConfirmDialog
      title={`Uninstall ${service.name}?`}
      opened={opened}
      onClose={close}
      verb={verbs[choice]}
      danger
      typeName={deleteData ? service.name : undefined}
      busy={uninstall.isPending}
      problem={uninstall.error}
      onTop={(generation) => {
        uninstall.reset()
        setSeen(generation)
      }}
      onConfirm={() => act(choice)}
    >
      <p>It stops serving immediately, and clients lose their connection.</p>
      {others.length > 0 && (
        <p className="note v-degraded gap-top">
          <span>
            <b>{serviceTexts.othersBound(others.map((each) => each.name))}</b> {serviceTexts.unbindFirst(others.length)}
          </span>
        </p>
      )}
      <fieldset className="pick gap-top">
        <legend className="vh">What happens to the data</legend>
        <label className="opt">
          <input type="radio" name="data" checked={choice === 'keep'} onChange={() => setChoice('keep')} />
          <span>
            <b>Keep the data</b>
            <p>
              The volumes are kept in namespace {service.namespace} on {service.cluster.name}. Installing under the same
              name reuses them.
            </p>
          </span>
        </label>
        <label className="opt">
          <input type="radio" name="data" checked={deleteData} onChange={() => setChoice('delete')} />
          <span>
            <b>Delete the data too</b>
            <p>The volumes are deleted. This cannot be undone.</p>
          </span>
        </label>
        {silent && (
          <label className="opt">
            <input type="radio" name="data" checked={choice === 'forget'} onChange={() => setChoice('forget')} />
            <span>
              <b>Only remove it from the list</b>
              <p>For a cluster that no longer exists. Nothing in the cluster is changed.</p>
            </span>
          </label>
        )}
      </fieldset>
      {choice !== 'forget' && <RemovalList noun="services" id={service.id} deleteData={deleteData} />}
    </ConfirmDialog>
  )
}
