/** What goes with an install: bindings in both directions, new services that the source needs, and a project. */
import { useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import type { Package, PackageForm, Project, Service } from '../../api/types'
import { curatedPackagesQuery } from '../../lib/curated-packages'
import { fieldsOf } from '../../lib/form/fields'
import { getPath } from '../../lib/form/values'
import { packageFormQuery, referenceOf } from '../../lib/packages'
import { environmentLabel } from '../../lib/projects'
import { serviceValuesQuery } from '../../lib/service-values'
import { clustersQuery } from '../../lib/subjects'
import type { Extras } from './api/install'
import { isTaken, keyOfOffer, type Offer, offersOf } from './rules/offers'
import { installTexts } from './rules/texts'
import { useBuildPlan } from './use-build-plan'
import type { InstallFormState } from './use-install-form'
import type { useSource } from './use-source'

export type ExtrasState = ReturnType<typeof useExtras>

/** The value with which an app can take a service of this package; null if it has none. */
function useAppField(app: Service | undefined, item: Package) {
  const enabled = app !== undefined && Boolean(item.binding_type)
  const form = useQuery({
    ...packageFormQuery(app ? referenceOf(app.package) : '', app?.desired.version ?? ''),
    enabled,
  })
  const own = useQuery({ ...serviceValuesQuery(app?.id ?? ''), enabled })
  const fitting = form.data ? fieldsOf(form.data.schema).filter((one) => one.form.accepts === item.binding_type) : []
  const free = own.data && fitting.find(({ path }) => !getPath(own.data.values, path))
  return {
    path: free?.path,
    isFull: Boolean(own.data && !free && fitting[0]),
    isLoading: form.isLoading || own.isLoading,
  }
}

export function useExtras(given: {
  org: string
  item: Package
  form: PackageForm
  state: InstallFormState
  source: ReturnType<typeof useSource>
  /** The app that the service is for. */
  app: Service | undefined
  projects: Project[] | undefined
}) {
  const { org, item, form, state, source, app, projects } = given
  const [choices, setChoices] = useState<Record<string, string>>({})
  const [needs, setNeeds] = useState<string[]>([])
  const [wantsProject, setWantsProject] = useState(true)
  const [bindsApp, setBindsApp] = useState(app?.package.name !== item.name)

  const clusterId = state.checked?.cluster.id
  // An install that waits for a second person is no service yet, so nothing can be bound to it.
  const isGuarded = useQuery(clustersQuery(org)).data?.results.some((one) => one.id === clusterId && one.needs_approval)
  const cards = useQuery({ ...curatedPackagesQuery, enabled: needs.length > 0 })
  const fields = useMemo(() => fieldsOf(form.schema), [form])
  const isInEnvironment = state.place !== null
  // A service that is named like a project would get its namespace, and so land in production unasked.
  const unchosen = (isInEnvironment ? [] : (projects ?? []))
    .flatMap(({ environments }) => environments)
    .find((one) => one.cluster.id === clusterId && one.namespace === state.namespace)
  const offers =
    source && state.bindable
      ? offersOf(fields, {
          name: state.name,
          package: item.name,
          values: state.values,
          neighbours: state.bindable.filter(({ namespace }) => namespace === state.namespace),
          isInEnvironment,
          needs,
          cards: isGuarded ? [] : (cards.data?.results ?? []),
        })
      : []
  const taken = offers.filter((offer) => isTaken(offer, choices))
  const boundPaths = taken.map(({ path }) => path)
  const plan = useBuildPlan(org, referenceOf(item), state, boundPaths, source?.kind === 'git')
  if (plan.needs && plan.needs.join() !== needs.join()) setNeeds(plan.needs)

  const field = useAppField(isGuarded ? undefined : app, item)
  const canBeProject =
    source?.isApp === true && !isInEnvironment && projects?.every(({ name }) => name !== state.name) === true
  const extras: Extras = {
    offers: taken,
    app: app && field.path && bindsApp ? { id: app.id, name: app.name, path: field.path } : null,
    makesProject: canBeProject && wantsProject,
  }
  const isOpen =
    cards.isLoading || field.isLoading || (source !== null && (state.isListingBindable || state.nameChecking))
  const waiting = plan.isReading ? installTexts.readingSource : isOpen ? 'Your choices are being checked…' : null
  return {
    extras,
    plan,
    boundPaths,
    offers,
    isTaken: (offer: Offer) => taken.includes(offer),
    setTaken: (offer: Offer, isOn: boolean) => setChoices({ ...choices, [offer.path]: isOn ? keyOfOffer(offer) : '' }),
    app: app && field.path ? { name: app.name, isOn: bindsApp, set: setBindsApp } : null,
    note: app && field.isFull ? installTexts.alreadyBound(app.name, item.title) : null,
    project: canBeProject ? { isOn: wantsProject, set: setWantsProject } : null,
    /** Why the install has to wait: the user would not see yet what goes with it. */
    blocked: unchosen ? installTexts.inEnvironment(unchosen.namespace, environmentLabel(unchosen)) : waiting,
  }
}
