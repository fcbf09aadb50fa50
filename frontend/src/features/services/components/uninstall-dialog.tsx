/** Uninstall: the data is kept by default; deleting it requires typing the name. */

import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { Service } from '../../../api/types'
import { type DataChoice, DataChoices, dataBody, uninstallVerbs } from '../../../components/data-choice'
import { ConfirmDialog } from '../../../components/dialog'
import { RemovalList } from '../../../components/removal-list'
import { useBaseGeneration } from '../../../lib/base-generation'
import { useFollow } from '../../../lib/follow'
import { removalQuery } from '../../../lib/removal'
import { protectionQuery } from '../api/protection'
import { useUninstallService } from '../api/uninstall-service'
import { serviceTexts } from '../rules/texts'

type Choice = DataChoice | 'forget'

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
  const { data: protection } = useQuery({ ...protectionQuery(service.id), enabled: opened })
  const [takesBackup, setTakesBackup] = useState(true)
  const offersBackup = protection?.volume_backups.state === 'on' && (choice === 'now' || choice === 'later')
  const others = service.bound_by ?? []
  const silent = removal?.is_current === false
  const verbs = { ...uninstallVerbs, forget: 'Remove from the list' }
  const body = (how: Choice) => (how === 'forget' ? { delete_data: false, forget: true } : dataBody(how, service.name))
  const close = () => {
    setChoice('keep')
    setTakesBackup(true)
    uninstall.reset()
    onClose()
  }
  const act = (how: Choice) =>
    follow(
      uninstall.mutateAsync({
        ...body(how),
        ...(offersBackup && !takesBackup && { skip_backup: true }),
        ...(others.length > 0 ? { force: true } : {}),
        seen,
      }),
    )
  if (service.installed === false && service.data_kept.length === 0) {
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
      typeName={choice === 'now' || choice === 'later' ? service.name : undefined}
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
      <DataChoices place={service} chosen={choice === 'forget' ? undefined : choice} onChange={setChoice}>
        {silent && (
          <label className="opt">
            <input type="radio" name="data" checked={choice === 'forget'} onChange={() => setChoice('forget')} />
            <span>
              <b>Only remove it from the list</b>
              <p>For a cluster that no longer exists. Nothing in the cluster is changed.</p>
            </span>
          </label>
        )}
      </DataChoices>
      {offersBackup && (
        <label className="row gap-top">
          <input type="checkbox" checked={takesBackup} onChange={(event) => setTakesBackup(event.target.checked)} />
          <span>Take a backup first</span>
        </label>
      )}
      {offersBackup && protection?.volume_backups.note ? <p className="dim">{protection.volume_backups.note}</p> : null}
      {choice !== 'forget' && <RemovalList noun="services" id={service.id} deleteData={choice === 'now'} />}
    </ConfirmDialog>
  )
}
