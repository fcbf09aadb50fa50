/** Installs a new service whose volumes are filled from the backups up to a time. */
import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useId, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { Service } from '../../../api/types'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { useFollow } from '../../../lib/follow'
import { fullTime } from '../../../lib/format'
import { clustersQuery } from '../../../lib/subjects'
import { useRestoreBackup } from '../api/volume-backups'
import { backupTexts } from './rules/texts'

export function RestoreVolumesDialog({
  service,
  org,
  at,
  onClose,
}: {
  service: Pick<Service, 'id' | 'name' | 'namespace' | 'cluster'>
  org: string
  /** By default the newest backup is restored. */
  at?: string
  onClose: () => void
}): ReactElement {
  const id = useId()
  const clusters = useQuery(clustersQuery(org)).data?.results ?? [service.cluster]
  const [chosen, setChosen] = useState({
    name: `${service.name}-restored`,
    namespace: service.namespace,
    cluster: service.cluster.id,
  })
  const restore = useRestoreBackup(service.id)
  const follow = useFollow(org)
  const problem = restore.error ? asProblem(restore.error) : null
  const input = (key: keyof typeof chosen) => ({
    value: chosen[key],
    onChange: (event: { target: { value: string } }) => setChosen({ ...chosen, [key]: event.target.value.trim() }),
  })
  const submit = (event: FormEvent) => {
    event.preventDefault()
    follow(restore.mutateAsync({ ...chosen, at }))
  }
  return (
    <Dialog title={`Restore ${service.name}`} opened onClose={onClose} size="36rem">
      <form className="stack" onSubmit={submit}>
        <p className="dim">{backupTexts.volumesRestored(service.name, at ? fullTime(at) : '')}</p>
        <Field label="Name of the new service" required errors={problem?.fields.name} {...input('name')} />
        <Field label="Namespace" required errors={problem?.fields.namespace} {...input('namespace')} />
        <div className="field">
          <label htmlFor={id}>Cluster</label>
          <select id={id} className="in" {...input('cluster')}>
            {clusters.map((cluster) => (
              <option key={cluster.id} value={cluster.id}>
                {cluster.name}
              </option>
            ))}
          </select>
        </div>
        {problem && !problem.fields.name && !problem.fields.namespace ? <ProblemPanel problem={problem} alert /> : null}
        <FormFooter busy={restore.isPending} onCancel={onClose}>
          Restore
        </FormFooter>
      </form>
    </Dialog>
  )
}
