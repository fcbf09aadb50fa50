/** Installs a new service from the backups up to a time. */
import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useId, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { Service } from '../../../api/types'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { useFollow } from '../../../lib/follow'
import { parseYaml } from '../../../lib/form/yaml'
import { fullTime } from '../../../lib/format'
import { clustersQuery } from '../../../lib/subjects'
import { useRestoreBackup } from '../api/volume-backups'
import { MomentFields, useMoment } from './moment-fields'
import { RestorePlan, RestoreValues } from './restore-plan'
import { backupTexts } from './rules/texts'

export function RestoreVolumesDialog({
  service,
  org,
  at,
  isContinuous,
  onClose,
}: {
  service: Pick<Service, 'id' | 'name' | 'namespace' | 'cluster'>
  org: string
  /** By default the newest backup is restored. */
  at?: string
  /** Any moment can be chosen. */
  isContinuous?: boolean
  onClose: () => void
}): ReactElement {
  const id = useId()
  const clusters = useQuery(clustersQuery(org)).data?.results ?? [service.cluster]
  const [chosen, setChosen] = useState({
    name: `${service.name}-restored`,
    namespace: service.namespace,
    cluster: service.cluster.id,
  })
  // The service's own cluster may have been removed.
  const cluster = (clusters.find((one) => one.id === chosen.cluster) ?? clusters[0])?.id ?? chosen.cluster
  const moment = useMoment(at ?? '')
  const [text, setText] = useState('')
  const parsed = parseYaml(text)
  const restore = useRestoreBackup(service.id)
  const time = isContinuous ? moment.chosen() : at
  const follow = useFollow(org)
  const problem = restore.error ? asProblem(restore.error) : null
  const input = (key: keyof typeof chosen) => ({
    value: chosen[key],
    onChange: (event: { target: { value: string } }) => setChosen({ ...chosen, [key]: event.target.value.trim() }),
  })
  const submit = (event: FormEvent) => {
    event.preventDefault()
    if (!parsed.ok) return
    const values = text.trim() ? parsed.values : undefined
    follow(restore.mutateAsync({ ...chosen, cluster, at: time, values }))
  }
  return (
    <Dialog title={`Restore ${service.name}`} opened onClose={onClose} size="36rem">
      <form className="stack" onSubmit={submit}>
        <p className="dim">
          {isContinuous
            ? backupTexts.momentRestored(service.name)
            : backupTexts.volumesRestored(service.name, at ? fullTime(at) : '')}
        </p>
        {isContinuous && <MomentFields moment={moment} help="In your time zone." />}
        <Field label="Name of the new service" required errors={problem?.fields.name} {...input('name')} />
        <Field label="Namespace" required errors={problem?.fields.namespace} {...input('namespace')} />
        <div className="field">
          <label htmlFor={id}>Cluster</label>
          <select id={id} className="in" {...input('cluster')} value={cluster}>
            {clusters.map((one) => (
              <option key={one.id} value={one.id}>
                {one.name}
              </option>
            ))}
          </select>
        </div>
        <RestorePlan id={service.id} cluster={cluster} at={time} />
        <RestoreValues text={text} error={parsed.ok ? undefined : parsed.errors[0]?.message} onChange={setText} />
        {problem && !problem.fields.name && !problem.fields.namespace ? <ProblemPanel problem={problem} alert /> : null}
        <FormFooter busy={restore.isPending} onCancel={onClose}>
          Restore
        </FormFooter>
      </form>
    </Dialog>
  )
}
