/** Sets where all backups of the organization go. */
import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useId, useState } from 'react'
import { asProblem } from '../api/client'
import { objectStoresQuery, storageTexts, useSetBackupStorage } from '../lib/backup-storage'
import { clustersQuery } from '../lib/subjects'
import { Dialog, FormFooter } from './dialog'
import { Field } from './field'
import { ProblemPanel } from './problem-panel'
import { toast } from './toasts'

const NOWHERE = 'nowhere'
const bucketFields = [
  { name: 'endpoint', label: 'Endpoint', type: 'url', help: 'Such as https://s3.eu-central-1.amazonaws.com' },
  { name: 'bucket', label: 'Bucket' },
  { name: 'region', label: 'Region', required: false, help: 'Optional.' },
]
const roleFields = [{ name: 'role', label: 'Role ARN', help: storageTexts.role }]
const keyFields = [
  { name: 'access_key_id', label: 'Access key ID' },
  { name: 'secret_access_key', label: 'Secret access key', type: 'password' },
]

export function StorageDialog({ org, onClose }: { org: string; onClose: () => void }): ReactElement {
  const id = useId()
  const stores = useQuery(objectStoresQuery(org)).data?.results ?? []
  const clusters = useQuery(clustersQuery(org)).data?.results.filter((one) => !one.is_practice) ?? []
  const [service, setService] = useState('')
  const [usesRole, setUsesRole] = useState(false)
  const save = useSetBackupStorage(org)
  const problem = save.error ? asProblem(save.error) : null
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    event.stopPropagation() // React passes it on to a form around the dialog
    const form = new FormData(event.currentTarget)
    const skipsCheck = form.get('cluster') === NOWHERE
    if (skipsCheck) form.delete('cluster')
    const given = Object.fromEntries([...form].filter(([, value]) => value !== ''))
    const onSuccess = (sentence: string) => {
      toast(sentence)
      onClose()
    }
    save.mutate({ ...given, is_moved: 'is_moved' in given, skipsCheck }, { onSuccess })
  }
  const input = (field: { name: string; label: string }) => (
    <Field key={field.name} required autoComplete="off" errors={problem?.fields[field.name]} {...field} />
  )
  return (
    <Dialog title="Backup storage" opened onClose={onClose} size="36rem">
      <form className="stack" onSubmit={submit}>
        <p className="dim">{storageTexts.purpose}</p>
        <div className="field">
          <label htmlFor={id}>Store</label>
          <select id={id} className="in" name="service" onChange={(event) => setService(event.target.value)}>
            <option value="">Any S3 bucket</option>
            {stores.map((store) => (
              <option key={store.id} value={store.id}>
                {store.name}, on {store.cluster.name}
              </option>
            ))}
          </select>
          {service && <span className="help">{storageTexts.sameCluster}</span>}
        </div>
        {!service && (
          <>
            {bucketFields.map(input)}
            <label className="row">
              <input type="checkbox" checked={usesRole} onChange={({ target }) => setUsesRole(target.checked)} />
              <span className="grow">Use an AWS role in place of access keys</span>
            </label>
            {(usesRole ? roleFields : keyFields).map(input)}
          </>
        )}
        <Field
          name="recovery_key"
          label="Recovery key of a lost portal"
          type="password"
          autoComplete="off"
          help={storageTexts.lostPortal}
          errors={problem?.fields.recovery_key}
        />
        {clusters.length > 0 && (
          <div className="field">
            <label htmlFor={`${id}-cluster`}>Test from</label>
            <select id={`${id}-cluster`} className="in" name="cluster">
              <option value="">{service ? 'Its own cluster' : 'Any reachable cluster'}</option>
              {clusters.map((one) => (
                <option key={one.id} value={one.id}>
                  {one.name}
                </option>
              ))}
              <option value={NOWHERE}>Do not test</option>
            </select>
            <span className="help">{storageTexts.trial}</span>
          </div>
        )}
        {problem && <ProblemPanel problem={problem} alert />}
        {problem?.code === 'backup.storage_in_use' && (
          <label className="row">
            <input type="checkbox" name="is_moved" />
            <span>The backups were copied to this bucket</span>
          </label>
        )}
        <FormFooter busy={save.isPending} onCancel={onClose}>
          Save
        </FormFooter>
      </form>
    </Dialog>
  )
}
