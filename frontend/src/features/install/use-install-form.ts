/** The state of the install page: selections, name and cluster checks, values, and submission. */

import { useDebouncedValue } from '@mantine/hooks'
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { useMemo, useRef, useState } from 'react'
import { asProblem, newIdempotencyKey } from '../../api/client'
import type {
  Bindable,
  ClusterOptions,
  NameCheck,
  Package,
  PackageForm,
  Plan,
  PreflightResult,
  Values,
} from '../../api/types'
import { bindableQuery } from '../../lib/bindable'
import { clusterOptionsQuery } from '../../lib/cluster-options'
import { fieldsOf, takesBindings } from '../../lib/form/fields'
import { type ReportParseError, useParseErrors } from '../../lib/form/parse-errors'
import { type SecretValues, withSecrets } from '../../lib/form/secrets'
import { type FieldErrors, validateValues } from '../../lib/form/validate'
import { getPath, mergeValues, prune } from '../../lib/form/values'
import { hookTimeoutBody, hookTimeoutError } from '../../lib/hook-timeout'
import { referenceOf } from '../../lib/packages'
import { preflightQuery, valuesRefusal } from '../../lib/preflight'
import { clusterQuery } from '../../lib/subjects'
import { type Extras, useInstall } from './api/install'
import { nameCheckQuery } from './api/name-check'
import { canInstallOn, chooseCluster, choosePlan, clusterRefusal, pickedCluster } from './rules/choice'
import { type InstallDraft, serverErrors } from './rules/draft'
import type { Place } from './rules/place'
import { withPlaceholders } from './rules/placeholders'
import { refusalAtField } from './rules/refusal'
import { hasSource, nameOfSource, needsSource, withPlaceholderImage } from './rules/source'
import { installTexts } from './rules/texts'
import { clearDraft } from './use-draft'

type Checked = PreflightResult['clusters'][number]

export interface InstallFormState {
  name: string
  namespace: string
  /** Null while the cluster and the namespace are chosen separately. */
  place: Place | null
  plan: Plan | null
  base: Values
  values: Values
  /** The excluded members of a stack. */
  without: string[]
  hookTimeout: string
  secrets: SecretValues
  clusters: Checked[] | undefined
  checked: Checked | null
  /** The chart's error for the last checked values; null while the form has its own validation errors. */
  refusal: string | null
  /** False while the form has its own validation errors. */
  valid: boolean
  /** The resources that the install would request; null while unknown. */
  takes: Checked['requests']
  checking: boolean
  /** The first check cannot start before the user enters a name or corrects a value. */
  isWaiting: boolean
  checkError: string | null
  /** The name is empty only because the suggestion has not arrived. */
  isSuggestingName: boolean
  nameCheck: NameCheck | undefined
  nameChecking: boolean
  hasNameCheckFailed: boolean
  options: ClusterOptions | null
  bindable: Bindable[] | null
  isListingBindable: boolean
  fieldErrors: FieldErrors
  /** `fieldErrors` without the chart's error, whose message already contains the value's path. */
  pathErrors: FieldErrors
  ownErrors: Record<string, string[]>
  problem: unknown
  installing: boolean
  /** Lets form controls report parse errors. */
  onUnreadable: ReportParseError
  /** Why the submit button is disabled; null if it is enabled. */
  blocked: string | null
  setName: (name: string) => void
  setNamespace: (namespace: string) => void
  setVersion: (version: string) => void
  setPlan: (plan: string) => void
  setCluster: (cluster: string) => void
  setEnvironment: (id: string | null) => void
  setValues: (values: Values, secrets: SecretValues) => void
  setWithout: (members: string[]) => void
  setHookTimeout: (text: string) => void
  /** Null unless the app can get a URL below its cluster's domain. */
  appDomain: { domain: string; isUsed: boolean; setUsed: (isUsed: boolean) => void } | null
  /** Consent is not part of the draft, so neither a link nor a reload can give it. */
  isManaged: boolean
  setManaged: (isManaged: boolean) => void
  checkAgain: () => void
  submit: (extras: Extras) => void
}

export function useInstallForm({
  org,
  item,
  form,
  version,
  draftId,
  draft: typedDraft,
  setDraft,
  place,
}: {
  org: string
  item: Package
  form: PackageForm
  version: string
  /** The draft's storage key. */
  draftId: string
  draft: InstallDraft
  setDraft: (change: Partial<InstallDraft>, secretPaths: string[]) => void
  place: Place | null
}): InstallFormState {
  const draft = place ? { ...typedDraft, cluster: place.cluster.id, namespace: place.namespace } : typedDraft
  const navigate = useNavigate()
  const queryClient = useQueryClient()
  const install = useInstall(org)
  const [secrets, setSecrets] = useState<SecretValues>({})
  const [isManaged, setManaged] = useState(false)
  const key = useRef(newIdempotencyKey())
  const [unreadable, onUnreadable] = useParseErrors()
  const changed = (part: Partial<InstallDraft>) => {
    key.current = newIdempotencyKey()
    if (install.error) install.reset()
    setDraft(part, form.secrets)
  }

  const wanted = draft.name ?? (needsSource(form.values) ? nameOfSource(draft.values) : undefined)
  const [typed] = useDebouncedValue(wanted, 300)
  const [space] = useDebouncedValue(draft.namespace, 300)
  const asked = {
    package: referenceOf(item),
    ...(typed ? { name: typed } : {}),
    ...(space ? { namespace: space } : {}),
  }
  // Name availability is per cluster: check the selected one, whether picked by the user or by default.
  const [chosen, setChosen] = useState(draft.cluster)
  const names = useQuery(nameCheckQuery(org, { ...asked, ...(chosen ? { cluster: chosen } : {}) }))
  // Look up the cluster with kept data without passing a cluster, since each may suggest a different name.
  const keptOn = useQuery(nameCheckQuery(org, asked)).data?.kept?.cluster
  const kept = names.data?.kept
  const keptPlan = kept && (!chosen || kept.cluster === chosen) ? kept.plan : null

  const plan = choosePlan(draft.plan ?? keptPlan, item.plans)
  const planValues = form.plans.find((each) => each.name === plan?.name)?.values ?? plan?.values ?? {}
  const base = useMemo(() => mergeValues(form.values, planValues), [form, planValues])
  const values = useMemo(() => prune(base, draft.values), [base, draft.values])
  const binds = useMemo(() => takesBindings(form.schema), [form.schema])
  const isStack = item.kind === 'stack'
  const replaced = fieldsOf(form.schema).flatMap(({ path, form }) => (getPath(values, path) ? [form.replaces] : []))
  const without = item.members
    .filter((each) => each.optional && [...draft.without, ...replaced].includes(each.name))
    .map((each) => each.name)

  const name = wanted ?? names.data?.suggested ?? ''
  const namespace = draft.namespace ?? names.data?.namespace.suggested ?? ''
  const isCheckStale = names.isPlaceholderData || wanted !== typed // it suggests the namespace of an earlier name
  const isKeptElsewhere = names.data?.kept?.namespace === namespace && namespace !== name

  const lacksSource = needsSource(base) && !hasSource(values)
  const checkedValues = useMemo(
    () => withPlaceholders(form.schema, base, values, secrets),
    [form, base, values, secrets],
  )
  const question = {
    package: referenceOf(item),
    version,
    plan: plan?.name,
    values: lacksSource ? withPlaceholderImage(checkedValues) : checkedValues,
    name,
    namespace: draft.namespace || (isKeptElsewhere ? namespace : undefined),
    ...(without.length ? { without } : {}),
    ...(place && { clusters: [place.cluster.id] }),
  }
  const [debounced] = useDebouncedValue(question, 400)
  const errors = useMemo(
    () => validateValues(form.schema, mergeValues(base, withSecrets(values, secrets))),
    [form, base, values, secrets],
  )
  const valid = Object.keys(errors).length === 0
  const [lastValid, setLastValid] = useState(debounced)
  if (valid && debounced.name !== '' && JSON.stringify(debounced) !== JSON.stringify(lastValid)) setLastValid(debounced)
  const preflight = preflightQuery(org, lastValid.name ? lastValid : null)
  const check = useQuery(preflight)
  const isSuggestingName = wanted === undefined && names.isPending
  const checking = isSuggestingName || check.isFetching || JSON.stringify(question) !== JSON.stringify(debounced)
  const clusters = check.data?.clusters
  const picked = pickedCluster(draft.cluster, keptOn, clusters ?? [])
  const taken = clusters ? chooseCluster(picked, clusters) : null
  const fitting = taken && canInstallOn(taken) ? taken : null
  // Until the user picks a cluster, keep using the one that fitted before, or the only one: its options stay available,
  // and a name conflict there is shown at the field.
  const before = clusters?.find(({ cluster }) => cluster.id === chosen || cluster.name === chosen)
  const meant = taken ?? (picked === null ? (before ?? (clusters?.length === 1 ? (clusters[0] ?? null) : null)) : null)
  if (meant && meant.cluster.id !== chosen) setChosen(meant.cluster.id)
  const options = useQuery(clusterOptionsQuery(meant?.cluster.id ?? null)).data ?? null
  const bindable = useQuery(bindableQuery(org, binds ? (meant?.cluster.id ?? null) : null, namespace))
  const [isUsed, setUsed] = useState(true)
  const canHaveUrl = meant !== null && needsSource(base) && !getPath(values, 'ingress.host')
  const domain = useQuery({ ...clusterQuery(meant?.cluster.id ?? ''), enabled: canHaveUrl }).data?.app_domain
  const appDomain = canHaveUrl && domain ? { domain, isUsed, setUsed } : null
  const refused = meant ? valuesRefusal(meant.findings) : undefined
  const refusal = refused && valid ? refused.detail || refused.title : null

  const problem = install.error ? asProblem(install.error) : null
  const fromServer = serverErrors(problem?.fields ?? {})
  const onFields = problem !== null && Object.keys(problem.fields).length > 0
  const fromChart = useMemo(
    () => (refusal ? refusalAtField(refusal, form.schema, mergeValues(base, values)) : {}),
    [refusal, form, base, values],
  )
  const pathErrors = { ...errors, ...fromServer.values }
  const nameFree = draft.name === '' ? false : names.data?.name.available !== false

  const blocked = ((): string | null => {
    if (unreadable) return unreadable
    if (lacksSource) return 'Enter a repository or an image.'
    if (!valid) return installTexts.invalidValues
    if (hookTimeoutError(draft.hookTimeout)) return 'The hook timeout is invalid. Correct it first.'
    if (name === '') return isSuggestingName ? installTexts.suggestingName : 'Enter a name.'
    if (!nameFree) return names.data?.name.reason ?? 'This name cannot be used.'
    if (names.data?.namespace.reason) return names.data.namespace.reason
    if (check.error && !clusters) return 'Your clusters could not be checked.'
    if (!clusters) return 'Your clusters are being checked…'
    if (refusal) return checking ? 'Your values are being checked…' : installTexts.valueRefused(refusal)
    if (place && !fitting)
      return checking ? 'Your clusters are being checked…' : installTexts.doesNotFitThere(place.label)
    return clusterRefusal(picked, clusters)
  })()

  const submit = (extras: Extras) => {
    if (blocked !== null || !fitting || !plan) {
      document.querySelector<HTMLElement>('#install [aria-invalid="true"]')?.focus()
      return
    }
    install.mutate(
      {
        key: key.current,
        extras,
        request: {
          ...(isStack
            ? { stack: referenceOf(item), without }
            : { package: referenceOf(item), ...hookTimeoutBody(draft.hookTimeout) }),
          version,
          plan: plan.name,
          name,
          cluster: fitting.cluster.id,
          ...(namespace && (draft.namespace || !isCheckStale) ? { namespace } : {}),
          ...(appDomain?.isUsed && { use_app_domain: true }),
          ...(isManaged && { managed: true }),
          values: withSecrets(values, secrets),
        },
      },
      {
        onSuccess: (operation) => {
          clearDraft(draftId)
          void navigate({ to: '/o/$org/operations/$id', params: { org, id: operation.id } })
        },
        onError: () =>
          requestAnimationFrame(() => document.querySelector<HTMLElement>('#install [aria-invalid="true"]')?.focus()),
      },
    )
  }

  return {
    name,
    namespace,
    place,
    plan,
    base,
    values,
    without,
    hookTimeout: draft.hookTimeout,
    secrets,
    clusters,
    checked: meant,
    refusal,
    valid,
    takes: meant?.requests?.pods ? meant.requests : null,
    checking,
    isWaiting: !checking && check.isPending,
    isSuggestingName,
    checkError: check.error ? `${asProblem(check.error).title}.` : null,
    nameCheck: names.data,
    hasNameCheckFailed: names.isError,
    nameChecking: names.isFetching || wanted !== typed,
    options,
    bindable: bindable.data ?? null,
    isListingBindable: bindable.isLoading,
    appDomain,
    fieldErrors: { ...fromChart, ...pathErrors },
    pathErrors,
    ownErrors: fromServer.own,
    problem:
      problem &&
      !(
        onFields &&
        Object.keys(fromServer.values).length +
          Object.keys(fromServer.own).filter((path) => path === 'name' || path === 'namespace').length ===
          Object.keys(problem.fields).length
      )
        ? problem
        : null,
    installing: install.isPending || install.isSuccess,
    blocked,
    onUnreadable,
    setName: (next) => changed({ name: next }),
    setNamespace: (next) => changed({ namespace: next }),
    setVersion: (next) => changed({ version: next }),
    setPlan: (next) => changed({ plan: next }),
    setCluster: (next) => changed({ cluster: next }),
    setEnvironment: (next) => changed({ environment: next }),
    setValues: (next, nextSecrets) => {
      setSecrets(nextSecrets)
      changed({ values: next })
    },
    setWithout: (next) => changed({ without: next }),
    setHookTimeout: (next) => changed({ hookTimeout: next }),
    isManaged,
    setManaged: (next) => {
      setManaged(next)
      changed({})
    },
    // An initial fetch that is still in flight must be cancelled before it can be refetched.
    checkAgain: () => {
      void queryClient.cancelQueries({ queryKey: preflight.queryKey }).then(() => check.refetch())
      void names.refetch()
    },
    submit,
  }
}
