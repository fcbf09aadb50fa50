/** Change values, plan or version: the same form as for installing; the plan is shown before confirming. */
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { Link, useLocation } from '@tanstack/react-router'
import { type ReactElement, useMemo, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { PackageForm, Service, ServiceValues } from '../../../api/types'
import { Button } from '../../../components/button'
import { SchemaForm } from '../../../components/schema-form/schema-form'
import { ValuesPanel } from '../../../components/schema-form/values-panel'
import { QueryView, SkeletonCard } from '../../../components/states'
import { bindableQuery } from '../../../lib/bindable'
import { clusterOptionsQuery } from '../../../lib/cluster-options'
import { useFollow } from '../../../lib/follow'
import { takesBindings } from '../../../lib/form/fields'
import { type ReportParseError, useParseErrors } from '../../../lib/form/parse-errors'
import { withSecrets } from '../../../lib/form/secrets'
import { type FieldErrors, validateValues } from '../../../lib/form/validate'
import { mergeValues } from '../../../lib/form/values'
import { packageFormQuery, packageQuery, referenceOf } from '../../../lib/packages'
import { serviceValuesQuery } from '../../../lib/service-values'
import { serviceQuery } from '../../../lib/subjects'
import { useChangeService } from '../api/change-service'
import { useChangeCopies } from '../api/copies'
import { useStages } from '../copies/use-stages'
import {
  type ChangeDraft,
  type ChangeRequest,
  changeRequest,
  draftOf,
  type RequestedChange,
  rebaseDraft,
} from '../rules/change'
import { variablePaths } from '../variables/rules/variables'
import { PlanDialog } from './plan-dialog'
import { ReleaseNotesPanel } from './release-notes'
import { SizeChoice } from './size-choice'

const hiddenPaths = [...variablePaths]

/** The service's desired state when the form opened; the change request is the diff against it. */
export type ChangeBaseline = RequestedChange & { generation: number }
const baselineOf = (service: Service, now: ServiceValues): ChangeBaseline => ({
  values: now.values,
  plan: service.desired.plan,
  version: service.desired.version,
  generation: service.desired.generation,
})

const defaultsOf = (form: PackageForm, plan: string): ServiceValues['values'] =>
  mergeValues(form.chart_values ?? form.values, form.plans.find((each) => each.name === plan)?.values ?? {})

function Choices({
  service,
  seen,
  draft,
  onChange,
}: {
  service: Service
  seen: ChangeBaseline
  draft: ChangeDraft
  onChange: (draft: ChangeDraft) => void
}): ReactElement {
  const { data } = useQuery(packageQuery(referenceOf(service.package)))
  const versions = data?.versions.filter((each) => each.state !== 'withdrawn').map((each) => each.version) ?? []
  const server = (version: string): string => data?.versions.find((each) => each.version === version)?.app_version ?? ''
  const plans = data?.plans ?? []
  return (
    <>
      <div className="fields">
        <div className="field">
          <label htmlFor="version">Package version</label>
          <select
            id="version"
            className="in"
            value={draft.version}
            onChange={(event) => onChange({ ...draft, version: event.target.value })}
          >
            {[...new Set([service.desired.version, ...versions])].map((version) => (
              <option key={version} value={version}>
                {version}
                {server(version) && `, ${service.package.title} ${server(version)}`}
                {version === service.desired.version ? ' (now)' : ''}
              </option>
            ))}
          </select>
        </div>
        {plans.length > 0 && (
          <div className="field">
            <label htmlFor="plan">Plan</label>
            <select
              id="plan"
              className="in"
              value={draft.plan}
              onChange={(event) => onChange({ ...draft, plan: event.target.value })}
            >
              {draft.plan === '' && <option value="">Custom values</option>}
              {plans.map((plan) => (
                <option key={plan.name} value={plan.name}>
                  {plan.title}
                  {plan.name === service.desired.plan ? ' (now)' : ''}
                </option>
              ))}
            </select>
          </div>
        )}
      </div>
      {draft.version !== service.version && (
        <ReleaseNotesPanel name={referenceOf(service.package)} after={service.version} until={draft.version} />
      )}
      {draft.plan !== seen.plan && draft.plan !== '' && (
        <SizeChoice service={service} seen={seen} draft={draft} onChange={onChange} />
      )}
    </>
  )
}

function Fields({
  service,
  org,
  form,
  stored,
  draft,
  errors,
  onChange,
  onUnreadable,
}: {
  service: Service
  org: string
  form: PackageForm
  stored: ServiceValues['values']
  draft: ChangeDraft
  errors: FieldErrors
  onChange: (draft: ChangeDraft) => void
  onUnreadable: ReportParseError
}): ReactElement {
  const { data: options } = useQuery(clusterOptionsQuery(service.cluster.id))
  const { data: offered } = useQuery(
    bindableQuery(org, takesBindings(form.schema) ? service.cluster.id : null, service.namespace),
  )
  const bindable = useMemo(
    () => offered?.filter((each) => each.service !== service.name || each.namespace !== service.namespace) ?? null,
    [offered, service.name, service.namespace],
  )
  const target = useLocation({ select: ({ hash }) => hash })
  const base = useMemo(() => defaultsOf(form, draft.plan), [form, draft.plan])
  return (
    <div className="split" style={{ '--rail': '23rem' }}>
      <section className="card" aria-label="Settings">
        <div className="pad stack">
          {service.has_variables && (
            <p className="dim">
              Variables and secrets are on the tab{' '}
              <Link to="/o/$org/services/$id/variables" params={{ org, id: service.id }}>
                Variables
              </Link>
              .
            </p>
          )}
          <SchemaForm
            schema={form.schema}
            secretPaths={form.secrets}
            base={base}
            values={draft.values}
            secrets={draft.secrets}
            stored={stored}
            errors={errors}
            options={options ?? null}
            bindable={bindable}
            clusterName={service.cluster.name}
            hiddenPaths={service.has_variables ? hiddenPaths : undefined}
            mode="change"
            target={target}
            isInstalled={service.installed}
            onChange={(values) => onChange({ ...draft, values })}
            onSecrets={(secrets) => onChange({ ...draft, secrets })}
            onUnreadable={onUnreadable}
          />
        </div>
      </section>
      <ValuesPanel
        heading={`package ${service.package.name} ${draft.version}${draft.plan ? `, plan ${draft.plan}` : ''}`}
        base={base}
        values={draft.values}
        secrets={draft.secrets}
        secretPaths={form.secrets}
        errors={errors}
        onChange={(values, secrets) => onChange({ ...draft, values, secrets })}
        onUnreadable={onUnreadable}
      />
    </div>
  )
}

export function ChangeForm({
  service,
  now,
  org,
  onCancel,
}: {
  service: Service
  now: ServiceValues
  org: string
  onCancel: () => void
}): ReactElement {
  const queryClient = useQueryClient()
  const [seen, setSeen] = useState<ChangeBaseline>(() => baselineOf(service, now))
  const [draft, setDraft] = useState<ChangeDraft>(() => draftOf(seen))
  const [checking, setChecking] = useState(false)
  const [errors, setErrors] = useState<FieldErrors>({})
  const [unreadable, onUnreadable] = useParseErrors()
  const follow = useFollow(org)
  const form = useQuery(packageFormQuery(referenceOf(service.package), draft.version))
  const request = changeRequest(seen, draft)
  const [stages, stageFields] = useStages(service, request)
  const [changeOne, changeAll] = [useChangeService(service.id), useChangeCopies(service.id)]
  const change = stages ? changeAll : changeOne
  const apply = (asked: { request: ChangeRequest; seen: number }) =>
    follow(stages ? changeAll.mutateAsync({ ...asked, stages }) : changeOne.mutateAsync(asked))
  const refused = change.error ? asProblem(change.error).fields : {}
  const update = (next: ChangeDraft) => {
    setDraft(next)
    setErrors({})
    change.reset()
  }

  const rebase = async () => {
    const newer = await queryClient.fetchQuery({ ...serviceQuery(service.id), staleTime: 0 })
    const next = baselineOf(newer, await queryClient.fetchQuery({ ...serviceValuesQuery(service.id), staleTime: 0 }))
    update(rebaseDraft(seen, draft, next))
    setSeen(next)
  }
  const check = () => {
    if (!form.data) return
    const found = validateValues(
      form.data.schema,
      withSecrets(mergeValues(defaultsOf(form.data, draft.plan), draft.values), draft.secrets),
    )
    setErrors(found)
    if (Object.keys(found).length === 0) setChecking(true)
    else requestAnimationFrame(() => document.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus())
  }
  const others = Object.entries(errors).filter(([path]) => path === '')
  return (
    <>
      <section className="card" aria-labelledby="change">
        <header>
          <h2 id="change">Change {service.name}</h2>
          <span className="faint small">review what will change before it is applied</span>
        </header>
        <div className="pad stack">
          <Choices service={service} seen={seen} draft={draft} onChange={update} />
          {others.map(([, messages]) => (
            <p key="all" className="danger-text" role="alert">
              {messages.join(' ')}
            </p>
          ))}
        </div>
      </section>
      <QueryView query={form} what="the form" skeleton={<SkeletonCard lines={6} />}>
        {(ready) => (
          <Fields
            service={service}
            org={org}
            form={ready}
            stored={seen.values}
            draft={draft}
            errors={{ ...errors, ...refused }}
            onChange={update}
            onUnreadable={onUnreadable}
          />
        )}
      </QueryView>
      <div className="paybar">
        <span className="grow dim small" role="status">
          {unreadable ??
            (Object.keys(errors).length > 0
              ? 'Some values are invalid.'
              : request
                ? 'You can review the changes before they are applied.'
                : 'No changes yet.')}
        </span>
        <Button onClick={onCancel}>Cancel</Button>
        <Button variant="main" disabled={!request || !form.data || unreadable !== null} onClick={check}>
          Review changes
        </Button>
      </div>
      <PlanDialog
        title={`Change ${service.name}`}
        service={service.id}
        verb={stages ? 'Apply in stages' : 'Apply changes'}
        lead={stageFields}
        request={checking ? request : null}
        seen={seen.generation}
        onTop={() => void rebase()}
        busy={change.isPending}
        problem={change.error}
        onClose={() => setChecking(false)}
        onApply={() => request && apply({ request, seen: seen.generation })}
      />
    </>
  )
}
