/** Sets where all backups of the organization go. */
import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useId, useState } from 'react'
import { asProblem } from '../api/client'
import { objectStoresQuery, storageTexts, useSetBackupStorage } from '../lib/backup-storage'
import { Dialog, FormFooter } from './dialog'
import { Field } from './field'
import { ProblemPanel } from './problem-panel'

const bucketFields = [
  { name: 'endpoint', label: 'Endpoint', type: 'url', help: 'Such as https://s3.eu-central-1.amazonaws.com' },
  { name: 'bucket', label: 'Bucket' },
  { name: 'region', label: 'Region', required: false, help: 'Optional.' },
  { name: 'access_key_id', label: 'Access key ID' },
  { name: 'secret_access_key', label: 'Secret access key', type: 'password' },
]

export function StorageDialog({ org, onClose }: { org: string; onClose: () => void }): ReactElement {
  const id = useId()
  const stores = useQuery(objectStoresQuery(org)).data?.results ?? []
  const [service, setService] = useState('')
  const save = useSetBackupStorage(org)
  const problem = save.error ? asProblem(save.error) : null
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    event.stopPropagation() // React passes it on to a form around the dialog
    const given = Object.fromEntries([...new FormData(event.currentTarget)].filter(([, value]) => value !== ''))
    save.mutate({ ...given, is_moved: 'is_moved' in given }, { onSuccess: onClose })
  }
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
        {!service &&
          bucketFields.map((field) => (
            <Field key={field.name} required autoComplete="off" errors={problem?.fields[field.name]} {...field} />
          ))}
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
