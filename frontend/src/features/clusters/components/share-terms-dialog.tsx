/** Offers a cluster, or changes the terms of a share. */
import { type ReactElement, useState } from 'react'
import { api, asProblem } from '../../../api/client'
import type { Cluster, ClusterShare } from '../../../api/types'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { saveForm } from '../../../lib/save-form'
import { useShareOperation } from '../api/share-operation'

const defaultQuota = { cpu: '2', memory: '4Gi', storage: '20Gi', scratch: '5Gi', gpu: 0, services: 5 }

export function ShareTermsDialog({
  org,
  hosts = [],
  share,
  onClose,
}: {
  org: string
  hosts?: Cluster[]
  share?: ClusterShare
  onClose: () => void
}): ReactElement {
  const [opened] = useState(share)
  const save = useShareOperation(org, (form: FormData) => {
    const text = (name: string) => (form.get(name) as string).trim()
    const list = (name: string) =>
      text(name)
        .split(/[\s,]+/)
        .filter(Boolean)
    const body = {
      quota: {
        cpu: text('quota.cpu'),
        memory: text('quota.memory'),
        storage: text('quota.storage'),
        scratch: text('quota.scratch'),
        gpu: Number(text('quota.gpu')),
        services: Number(text('quota.services')),
      },
      packages: list('packages'),
      domain: text('domain'),
      networks: list('networks'),
      pod_security: form.has('baseline') ? ('baseline' as const) : ('restricted' as const),
    }
    if (opened)
      return saveForm('patch', '/organizations/{org}/shares/{id}/', { path: { org, id: opened.id }, opened, body })
    const place = { cluster: text('cluster'), guest: text('guest'), namespace: text('namespace') || undefined }
    return api.post('/organizations/{org}/shares/', { path: { org }, body: { ...body, ...place } })
  })
  const errors = save.error ? asProblem(save.error).fields : {}
  const named = (name: string) => ({ name, errors: errors[name], autoComplete: 'off' })
  const quota = opened?.quota ?? defaultQuota
  return (
    <Dialog title={opened ? `Terms of ${opened.namespace}` : 'Offer a cluster'} opened onClose={onClose}>
      <form
        className="stack"
        onSubmit={(event) => {
          event.preventDefault()
          save.mutate(new FormData(event.currentTarget))
        }}
      >
        {opened ? (
          <p className="dim">What already runs is not stopped, but a pod that is over the quota is not replaced.</p>
        ) : (
          <>
            <div className="field">
              <label htmlFor="share-host">Cluster</label>
              <select id="share-host" name="cluster" className="in">
                {hosts.map(({ id, name }) => (
                  <option key={id} value={id}>
                    {name}
                  </option>
                ))}
              </select>
            </div>
            <Field label="Organization" help="Its short name, as in its URL after /o/." required {...named('guest')} />
            <Field label="Namespace" help="A new one. Empty: the organization’s short name." {...named('namespace')} />
          </>
        )}
        <div
          style={{
            display: 'grid',
            gridTemplateColumns: 'repeat(auto-fit, minmax(9rem, 1fr))',
            gap: 'var(--aw-3)',
            alignItems: 'start',
          }}
        >
          <Field label="CPU requests" required defaultValue={quota.cpu} {...named('quota.cpu')} />
          <Field label="Memory limits" required defaultValue={quota.memory} {...named('quota.memory')} />
          <Field label="Storage" required defaultValue={quota.storage} {...named('quota.storage')} />
          <Field
            label="Ephemeral storage"
            help="For each container."
            required
            defaultValue={quota.scratch}
            {...named('quota.scratch')}
          />
          <Field label="GPUs" type="number" min={0} required defaultValue={quota.gpu} {...named('quota.gpu')} />
          <Field
            label="Services"
            type="number"
            min={0}
            required
            defaultValue={quota.services}
            {...named('quota.services')}
          />
        </div>
        <Field
          label="Allowed packages"
          help="Such as postgresql, valkey. Empty: all."
          defaultValue={opened?.packages.join(', ')}
          {...named('packages')}
        />
        <Field
          label="Domain"
          help="Its ingresses may use this domain and its subdomains. Empty: no ingresses."
          defaultValue={opened?.domain}
          {...named('domain')}
        />
        <Field
          label="Private networks"
          help="What its pods may reach besides the internet, such as 10.8.0.0/24."
          defaultValue={opened?.networks.join(', ')}
          {...named('networks')}
        />
        <label className="row">
          <input type="checkbox" name="baseline" defaultChecked={opened?.pod_security === 'baseline'} />
          <span className="grow">Allow containers to run as root (Pod Security level baseline)</span>
        </label>
        {save.error ? <ProblemPanel problem={save.error} alert /> : null}
        <FormFooter busy={save.isPending} onCancel={onClose}>
          {opened ? 'Save' : 'Offer'}
        </FormFooter>
      </form>
    </Dialog>
  )
}
