/** Restores a service's backups as a new service, at the latest state or at a point in time. */
import { type FormEvent, type ReactElement, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { Backups, Service } from '../../../api/types'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { useFollow } from '../../../lib/follow'
import { setPath } from '../../../lib/form/values'
import { useRestoreAsNew } from '../api/protection'
import { MomentFields, useMoment } from './moment-fields'
import { backupTexts } from './rules/texts'

export function RestoreDialog({
  service,
  org,
  restore,
  at,
  onClose,
}: {
  service: Service
  org: string
  restore: NonNullable<Backups['restore']>
  /** The time of the chosen backup; empty for the latest state. */
  at: string
  onClose: () => void
}): ReactElement {
  const [name, setName] = useState(`${service.name}-restored`)
  const moment = useMoment(at)
  const install = useRestoreAsNew(service, org)
  const follow = useFollow(org)
  const problem = install.error ? asProblem(install.error) : null
  const submit = (event: FormEvent) => {
    event.preventDefault()
    // With an offset, since the PostgreSQL charts before 1.2.6 pass the time on to a server that refuses Z.
    const time = moment.chosen()?.replace('Z', '+00:00')
    const values = time ? setPath(restore.values, restore.time, time) : restore.values
    follow(install.mutateAsync({ name: name.trim(), values }))
  }
  return (
    <Dialog title={`Restore ${service.name}`} opened onClose={onClose} size="36rem">
      <form className="stack" onSubmit={submit}>
        <p className="dim">{backupTexts.untouched(service.name)}</p>
        <Field
          label="Name of the new service"
          required
          spellCheck={false}
          value={name}
          errors={problem?.fields.name}
          onChange={(event) => setName(event.target.value)}
        />
        {restore.time && <MomentFields moment={moment} help={backupTexts.needsLaterWrite} />}
        {problem && !problem.fields.name ? <ProblemPanel problem={problem} alert /> : null}
        <FormFooter busy={install.isPending} onCancel={onClose}>
          Restore
        </FormFooter>
      </form>
    </Dialog>
  )
}
