/** What a copy gets, and its plan: the same for a single copy and for previews. */
import type { ReactElement, ReactNode } from 'react'
import { asProblem, errorMessage } from '../../../api/client'
import type { EnvironmentDetail } from '../../../api/types'
import { Field } from '../../../components/field'
import { VerdictIcon } from '../../../components/icon'
import { ProblemPanel } from '../../../components/problem-panel'
import { Skeleton } from '../../../components/states'
import type { CopyPlan } from '../api/plans'
import type { CopyOptions } from '../api/previews'
import { getsData, hasData, withDataOf } from '../rules/copy'
import type { OwnVariable } from '../rules/own-variables'
import { ClusterField } from './cluster-field'
import { Advanced, Choice } from './form-dialog'
import { OwnVariables } from './own-variables'

/** `children` are further advanced fields. */
export function CopyFields({
  source,
  options,
  variables,
  plan,
  hasAdvancedError,
  onChange,
  onVariables,
  children,
}: {
  source: EnvironmentDetail
  options: CopyOptions
  variables: OwnVariable[]
  plan: CopyPlan
  hasAdvancedError?: boolean
  onChange: (options: CopyOptions) => void
  onVariables: (variables: OwnVariable[]) => void
  children?: ReactNode
}): ReactElement {
  const set = (part: Partial<CopyOptions>) => onChange({ ...options, ...part })
  // Also what the form still names and the environment has lost, so that it can be taken out.
  const withData = plan.last?.services.filter((one) => one.has_data).map((one) => one.name) ?? []
  const forks = [...new Set([...withData, ...Object.keys(options.scrub)])].filter((one) => !options.share.includes(one))
  const choices = new Map([...options.data_of, ...options.empty].map((name) => [name, { name, is_queue: false }]))
  for (const service of plan.last?.services ?? []) if (service.has_backup) choices.set(service.name, service)
  const hasCredentials = plan.last?.services.some((service) => service.credentials.length > 0)
  const used = new Set(source.services.flatMap((one) => one.bound_to))
  const sharable = new Set([
    ...source.services.filter((one) => used.has(one.id)).map((one) => one.name),
    ...options.share,
  ])
  return (
    <div className="stack copy-options">
      <ClusterField
        value={options.cluster || source.cluster.id}
        onChange={(id) => set({ cluster: id === source.cluster.id ? '' : id })}
      />
      <Choice
        label="Copy the data"
        help="Each service that has backups starts from its latest one, except queues. Without this, all start empty."
        checked={hasData(options)}
        onChange={(data) => set({ data, data_of: [], empty: [] })}
      />
      {hasData(options) && (
        <div className="stack data-choices">
          {[...choices.values()]
            .sort((first, second) => first.name.localeCompare(second.name))
            .map((service) => (
              <Choice
                key={service.name}
                label={`Data of ${service.name}`}
                help={
                  service.is_queue
                    ? 'It may be a queue. The workers of the copy would process its jobs again.'
                    : undefined
                }
                checked={getsData(options, service)}
                onChange={(isOn) => {
                  const { [service.name]: _, ...scrub } = options.scrub
                  onChange({ ...withDataOf(options, service, isOn), scrub })
                }}
              />
            ))}
        </div>
      )}
      {hasData(options) &&
        forks.map((name) => (
          <Field
            key={name}
            label={`Scrub command for ${name} (optional)`}
            help="It runs in the copy's pod before anything else starts. If it fails, the copied data is deleted."
            className="in mono"
            autoComplete="off"
            value={options.scrub[name] ?? ''}
            onChange={(event) => set({ scrub: { ...options.scrub, [name]: event.target.value } })}
          />
        ))}
      <OwnVariables variables={variables} plan={plan} onChange={onVariables} />
      {(hasCredentials || options.accept_credentials) && (
        <Choice
          label="Accept the credentials of the source"
          help="Otherwise an app that keeps one runs no workers and no release command."
          checked={options.accept_credentials}
          onChange={(accept_credentials) => set({ accept_credentials })}
        />
      )}
      <Advanced hasError={hasAdvancedError}>
        {sharable.size > 0 && (
          <fieldset className="field">
            <legend className="lab">Shared services</legend>
            <span className="help">Those that you choose are not copied: the copy reads and writes the originals.</span>
            {[...sharable].map((name) => (
              <Choice
                key={name}
                label={name}
                checked={options.share.includes(name)}
                onChange={(isOn) =>
                  set({ share: isOn ? [...options.share, name] : options.share.filter((one) => one !== name) })
                }
              />
            ))}
          </fieldset>
        )}
        <Choice
          label="Copy user-provided secrets"
          help="Such as API keys. Generated passwords are new either way."
          checked={options.secrets}
          onChange={(secrets) => set({ secrets })}
        />
        <Choice
          label="Keep the plans"
          help="Otherwise each service gets its smallest plan."
          checked={options.keep_plans}
          onChange={(keep_plans) => set({ keep_plans })}
        />
        {children}
      </Advanced>
    </div>
  )
}

function Refusal({ plan }: { plan: CopyPlan }): ReactElement {
  const { status } = asProblem(plan.error)
  if (status !== 400 && status !== 409) return <ProblemPanel problem={plan.error} onRetry={plan.retry} />
  return (
    <div className="note v-degraded" role="status">
      <VerdictIcon verdict="degraded" />
      <p className="grow break">{errorMessage(plan.error)}</p>
    </div>
  )
}

const planText = ({ plan, source_plan: before }: { plan: string; source_plan: string }) =>
  `${plan} plan${before && before !== plan ? ` instead of ${before}` : ''}`

export function CopyPlanView({ title, plan }: { title: string; plan: CopyPlan }): ReactElement {
  if (plan.error) return <Refusal plan={plan} />
  return (
    <section aria-label={title} aria-busy={!plan.isCurrent}>
      <h3>{title}</h3>
      {!plan.last && <Skeleton height="4rem" />}
      <ul className={`plan-lines${plan.isCurrent ? '' : ' faint'}`}>
        {plan.last?.services.map((one) => (
          <li key={one.name}>
            <b>{one.name}</b>{' '}
            {[one.package, one.plan && planText(one), one.has_data && 'with the data of its latest backup', one.url]
              .filter(Boolean)
              .join(' · ')}
            {one.notes.map((note) => (
              <p key={note} className="small dim">
                {note}
              </p>
            ))}
          </li>
        ))}
      </ul>
    </section>
  )
}
