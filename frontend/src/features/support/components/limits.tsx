/** How far and when a provider may change a service: as a list for both sides, and as the customer's form. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { ManagementLimits, Service } from '../../../api/types'
import { Field } from '../../../components/field'
import { fieldErrors } from '../../../components/form-problem'
import { readWindow, WindowFields, windowFieldNames } from '../../../components/window-fields'
import { capitalize, count } from '../../../lib/format'
import { windowText } from '../../../lib/maintenance-window'
import { packageQuery, referenceOf } from '../../../lib/packages'
import { useManagement } from '../api/management'
import { SubmitDialog } from './submit-dialog'

const NOT_ALLOWED = 'Not allowed'

export function LimitList({
  limits,
  withoutWindow,
}: {
  limits: ManagementLimits
  withoutWindow: string
}): ReactElement {
  return (
    <dl className="kv">
      <dt>Scale in</dt>
      <dd>{limits.min_replicas ? `Down to ${count(limits.min_replicas, 'replica')}` : NOT_ALLOWED}</dd>
      <dt>Scale out</dt>
      <dd>{limits.max_replicas ? `Up to ${count(limits.max_replicas, 'replica')}` : NOT_ALLOWED}</dd>
      <dt>Expand volumes</dt>
      <dd>{limits.max_volume_gib ? `Up to ${limits.max_volume_gib} GiB` : NOT_ALLOWED}</dd>
      <dt>Change plan</dt>
      <dd>{limits.plans.join(', ') || NOT_ALLOWED}</dd>
      <dt>Maintenance</dt>
      <dd>{limits.window ? capitalize(windowText(limits.window)) : withoutWindow}</dd>
    </dl>
  )
}

const sizes = [
  { name: 'min_replicas', label: 'Minimum replicas', help: 'Of each component. Leave empty to forbid scaling in.' },
  { name: 'max_replicas', label: 'Maximum replicas', help: 'Of each component. Leave empty to forbid scaling out.' },
  { name: 'max_volume_gib', label: 'Maximum volume size (GiB)', help: 'Leave empty to forbid expanding volumes.' },
] as const

export function LimitsDialog({
  service,
  limits,
  onClose,
}: {
  service: Service
  limits: ManagementLimits
  onClose: () => void
}): ReactElement {
  const { limit } = useManagement(service.id)
  const [opened] = useState(limits)
  const [hasWindow, setHasWindow] = useState(opened.window !== null)
  const item = useQuery(packageQuery(referenceOf(service.package), service.version))
  const plans = item.data?.plans ?? opened.plans.map((name) => ({ name, title: name }))
  const errors = fieldErrors(limit.error)
  const submit = (data: FormData) => {
    const size = (name: string) => (data.get(name) ? Number(data.get(name)) : null)
    const body = {
      min_replicas: size('min_replicas'),
      max_replicas: size('max_replicas'),
      max_volume_gib: size('max_volume_gib'),
      plans: data.getAll('plans').map(String),
      window: hasWindow ? readWindow(data) : null,
    }
    limit.mutate({ opened, body }, { onSuccess: onClose })
  }
  return (
    <SubmitDialog
      title={`Limits for ${service.name}`}
      verb="Save"
      request={limit}
      fields={[...sizes.map(({ name }) => name), ...windowFieldNames]}
      onSubmit={submit}
      onClose={onClose}
    >
      {sizes.map((size) => (
        <Field
          key={size.name}
          {...size}
          type="number"
          min={1}
          defaultValue={opened[size.name] ?? ''}
          errors={errors[size.name]}
        />
      ))}
      <div className="field" role="group" aria-labelledby="allowed-plans">
        <b id="allowed-plans">Plans that the provider may change to</b>
        <div className="row">
          {plans.map(({ name, title }) => (
            <label className="row" key={name}>
              <input type="checkbox" name="plans" value={name} defaultChecked={opened.plans.includes(name)} />
              <span>{title}</span>
            </label>
          ))}
        </div>
        {item.isError && <span className="help">The package’s plans could not be loaded.</span>}
      </div>
      <label className="row">
        <input type="checkbox" checked={hasWindow} onChange={(event) => setHasWindow(event.target.checked)} />
        <span>Only in a maintenance window</span>
      </label>
      {hasWindow && (
        <>
          <p className="small dim">
            Backups and repairs are allowed at any time. Updates are allowed only in the window.
          </p>
          <WindowFields saved={opened.window} errors={errors} />
        </>
      )}
    </SubmitDialog>
  )
}
