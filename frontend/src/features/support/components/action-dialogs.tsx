/** The dialogs in which a provider requests an action or stops managing a service. Each asks for a reason. */
import { useNavigate } from '@tanstack/react-router'
import { type ReactElement, type ReactNode, useId } from 'react'
import { asProblem } from '../../../api/client'
import type { ManagedServiceDetail } from '../../../api/types'
import { Field } from '../../../components/field'
import { fieldErrors } from '../../../components/form-problem'
import { toast } from '../../../components/toasts'
import { sizeText } from '../../../lib/format'
import { type GrantPath, useAct, useStopManaging } from '../api/managed'
import { type ActionName, actionKinds } from '../rules/actions'
import { SubmitDialog } from './submit-dialog'

interface Props {
  path: GrantPath
  service: ManagedServiceDetail
  onClose: () => void
}

function Choice({
  label,
  name,
  options,
}: {
  label: string
  name: string
  options: { value: string; text?: string }[]
}): ReactElement {
  const id = useId()
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <select className="in" id={id} name={name}>
        {options.map(({ value, text }) => (
          <option key={value} value={value}>
            {text ?? value}
          </option>
        ))}
      </select>
    </div>
  )
}

function ActionFields({ action, service }: { action: ActionName; service: ManagedServiceDetail }): ReactNode {
  const { choices, limits } = service
  switch (action) {
    case 'rollback':
      return <p>It then runs version {choices.rollback_version}.</p>
    case 'update':
      return <Choice label="Version" name="version" options={choices.versions.map((value) => ({ value }))} />
    case 'rebuild': {
      const pods = service.status.objects.workloads.flatMap(({ pods }) => pods.map(({ name }) => ({ value: name })))
      return <Choice label="Member" name="pod" options={[{ value: '', text: 'All lost members' }, ...pods]} />
    }
    case 'procedure':
      return (
        <Choice
          label="Procedure"
          name="procedure"
          options={choices.procedures.map(({ name, title }) => ({ value: name, text: title }))}
        />
      )
    case 'scale':
      return (
        <>
          <Choice
            label="Component"
            name="component"
            options={choices.components.map(({ component, title, replicas }) => ({
              value: component,
              text: `${title} (now ${replicas})`,
            }))}
          />
          <Field
            label="Replicas"
            name="replicas"
            type="number"
            min={1}
            required
            help={`Minimum: ${limits.min_replicas ?? 'as now'}. Maximum: ${limits.max_replicas ?? 'as now'}.`}
          />
        </>
      )
    case 'expand_volume':
      return (
        <>
          <Choice
            label="Volume"
            name="volume"
            options={choices.volumes.map(({ name, size }) => ({
              value: name,
              text: `${name} (now ${sizeText(size)})`,
            }))}
          />
          <Field
            label="Size (GiB)"
            name="gib"
            type="number"
            min={1}
            required
            help={`Up to ${limits.max_volume_gib} GiB.`}
          />
        </>
      )
    case 'change_plan':
      return (
        <Choice
          label="Plan"
          name="plan"
          options={limits.plans.filter((plan) => plan !== service.plan).map((value) => ({ value }))}
        />
      )
    default:
      return null
  }
}

function ReasonField({ customer, error }: { customer: string; error: unknown }): ReactElement {
  return (
    <Field
      label="Reason"
      name="reason"
      required
      maxLength={500}
      autoComplete="off"
      help={`${customer} reads this, with your email address.`}
      errors={fieldErrors(error).reason}
    />
  )
}

/** The usual panel for this answer links to the customer's Inbox, which a provider cannot open. */
const awaitsApproval = (error: unknown) => asProblem(error).code === 'approval.required'

export function ActionDialog({
  path,
  service,
  action,
  onRequested,
  onClose,
}: Props & { action: ActionName; onRequested: () => void }): ReactElement {
  const act = useAct(path)
  const { label, effect } = actionKinds[action]
  const submit = (data: FormData) => {
    const fields = [...data]
      .filter(([, value]) => value !== '')
      .map(([name, value]) => [name, name === 'replicas' || name === 'gib' ? Number(value) : value])
    act.mutate(
      { ...Object.fromEntries(fields), action },
      { onSuccess: onRequested, onError: (error) => awaitsApproval(error) && onRequested() },
    )
  }
  return (
    <SubmitDialog
      title={`${label}: ${service.name} of ${service.organization_name}`}
      verb={label}
      request={{ isPending: act.isPending, error: awaitsApproval(act.error) ? null : act.error }}
      fields={['reason']}
      onSubmit={submit}
      onClose={onClose}
    >
      <p>{effect}</p>
      <ActionFields action={action} service={service} />
      <ReasonField customer={service.organization_name} error={act.error} />
    </SubmitDialog>
  )
}

export function StopDialog({ path, service, onClose }: Props): ReactElement {
  const navigate = useNavigate()
  const stop = useStopManaging(path, () => {
    toast(`You no longer manage ${service.name}.`)
    void navigate({ to: '/p/$provider', params: { provider: path.slug } })
  })
  return (
    <SubmitDialog
      title={`Stop managing ${service.name}`}
      verb="Stop managing"
      request={stop}
      fields={['reason']}
      onSubmit={(data) => stop.mutate(String(data.get('reason')))}
      onClose={onClose}
    >
      <p className="break">
        The service keeps running, and {service.organization_name} gets an alert. You lose access at once, and only the
        customer can grant it again.
      </p>
      <ReasonField customer={service.organization_name} error={stop.error} />
    </SubmitDialog>
  )
}
