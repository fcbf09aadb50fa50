/** The install form: three fields, and everything else under Advanced settings. */

import { useIsMutating, useQuery } from '@tanstack/react-query'
import { useSearch } from '@tanstack/react-router'
import { lazy, type ReactElement, Suspense, useMemo } from 'react'
import type { Package, PackageForm, Project, Service } from '../../api/types'
import { Button, ButtonLink } from '../../components/button'
import { PageHead } from '../../components/page'
import { ProblemPanel } from '../../components/problem-panel'
import { Skeleton, SkeletonCard } from '../../components/states'
import { Tile } from '../../components/tile'
import { destinationOf } from '../../lib/destination'
import { fieldsOf, isAskedPassword, isShown } from '../../lib/form/fields'
import { getPath, mergeValues } from '../../lib/form/values'
import { count, formatList, requestsText } from '../../lib/format'
import { hookTimeoutError } from '../../lib/hook-timeout'
import { useLimit } from '../../lib/limit'
import { PORTAL, referenceOf } from '../../lib/packages'
import { valuesRefusal } from '../../lib/preflight'
import { useMayChange } from '../../lib/session'
import { versionsText } from '../../lib/software'
import { clustersQuery } from '../../lib/subjects'
import { practiceStorageKey } from './api/practice-storage'
import { AdvancedBlock, useFold } from './components/advanced-block'
import { BackupsBlock } from './components/backups-block'
import { CheckCard } from './components/check-card'
import { ExtrasBlock } from './components/extras-block'
import { HooksSection } from './components/hooks-section'
import { ManagedBlock } from './components/managed-block'
import { MembersBlock } from './components/members-block'
import { NameBlock } from './components/name-block'
import { PlanBlock } from './components/plan-block'
import { namespaceError, ReleaseFields } from './components/release-fields'
import { SourceBlock } from './components/source-block'
import { WhereBlock } from './components/where-block'
import { chosenServerVersion } from './rules/choice'
import { type Place, placesOf } from './rules/place'
import { gitPaths, imagePaths } from './rules/source'
import { installTexts } from './rules/texts'
import { useExtras } from './use-extras'
import { type InstallFormState, useInstallForm } from './use-install-form'
import { useSource } from './use-source'

const SchemaForm = lazy(() =>
  import('../../components/schema-form/schema-form').then((module) => ({ default: module.SchemaForm })),
)
const ValuesPanel = lazy(() =>
  import('../../components/schema-form/values-panel').then((module) => ({ default: module.ValuesPanel })),
)

type InstallFormProps = Omit<Parameters<typeof useInstallForm>[0], 'place'> & {
  /** The place that the link has decided. */
  fixed: Place | null
  app: Service | undefined
  projects: Project[] | undefined
}

/** Whether something under Advanced settings is wrong, or must be typed. */
function needsAdvanced(form: PackageForm, state: InstallFormState, hasSource: boolean): boolean {
  const above = hasSource ? [...gitPaths, ...imagePaths] : []
  const lacksPassword =
    form.schema['x-all-values'] === true &&
    fieldsOf(form.schema).some((field) => isAskedPassword(field) && !getPath(state.base, field.path))
  const isWrong = Object.keys(state.fieldErrors).some((path) => !above.includes(path))
  const isRefused = state.refusal !== null && Object.keys(state.fieldErrors).length === 0
  return lacksPassword || isWrong || isRefused || Boolean(namespaceError(state) ?? hookTimeoutError(state.hookTimeout))
}

/** The first things under Advanced settings. */
function contentsOf(form: PackageForm, state: InstallFormState, hiddenPaths: string[]): string[] {
  const titles = fieldsOf(form.schema)
    .filter((field) => !hiddenPaths.includes(field.path) && !field.path.startsWith('source.'))
    .filter((field) => field.form.level === 'basic' && isShown(field, state.base))
    .map((field) => field.title)
  return titles.length > 0 ? titles.slice(0, 3) : ['Version', 'Values']
}

function leadOf(item: Package, source: ReturnType<typeof useSource>): string {
  if (item.kind === 'stack')
    return `One click installs ${count(item.members.length, 'service')}, each bound to the others it needs.`
  const choices = source ? 'a source, a name and a size' : 'a name, a plan and where it runs'
  return `Choose ${choices}. Everything else has a default.`
}

export function InstallForm(props: InstallFormProps): ReactElement {
  const { org, item, form, version, fixed, app, projects } = props
  const mayChange = useMayChange()
  const search = useSearch({ from: '/app/o/$org/catalogue/$package/install' })
  const { repo } = search
  const destination = destinationOf(search)
  const places = placesOf(projects ?? [])
  const own = useLimit() ? places[0] : undefined
  const state = useInstallForm({
    ...props,
    place: fixed ?? own ?? places.find(({ id }) => id === props.draft.environment) ?? null,
  })
  const source = useSource(state)
  const extras = useExtras({ org, item, form, state, source, app, projects })
  const { plan, checked, takes } = state
  const isSettingStorage = useIsMutating({ mutationKey: practiceStorageKey }) > 0
  const blocked = state.blocked ?? extras.blocked ?? (isSettingStorage ? installTexts.settingStorage : null)
  const hidden = [...(source?.hiddenPaths ?? []), ...extras.boundPaths].join(' ')
  const hiddenPaths = useMemo(() => hidden.split(' '), [hidden])
  // Values that a link or a former service has filled in are not installed unseen.
  const fold = useFold(Boolean(repo ?? search.from) || needsAdvanced(form, state, source !== null))
  const clusters = useQuery(clustersQuery(org)).data?.results
  // An app does not ask where it runs while there is one answer, and nothing to know about it.
  const [asksWhere] = useFold(
    !source?.isApp ||
      fixed !== null ||
      places.length > 0 ||
      (clusters !== undefined &&
        (clusters.length !== 1 || clusters.some((one) => one.is_guest || one.needs_approval))) ||
      state.checkError !== null ||
      (checked?.verdict === 'no' && !valuesRefusal(checked.findings)),
  )
  const added = extras.extras.offers.flatMap((offer) => ('card' in offer ? [offer.title] : []))
  const hasData = Boolean((takes ?? plan?.requests)?.storage) || added.length > 0
  const serverVersion =
    chosenServerVersion(form, mergeValues(state.base, state.values)) ??
    item.versions.find((each) => each.version === version)?.app_version
  return (
    <>
      <PageHead
        title={source?.isApp ? installTexts.appTitle[source.kind] : installTexts.title(item.title)}
        lead={leadOf(item, source)}
        tile={<Tile iconUrl={item.icon_url} />}
        crumbs={[
          { label: 'Catalogue', link: { to: '/o/$org/catalogue', params: { org }, search: destination } },
          {
            label: item.title,
            link: {
              to: '/o/$org/catalogue/$package',
              params: { org, package: referenceOf(item) },
              search: destination,
            },
          },
        ]}
      >
        {item.kind === 'package' && !source?.isApp && (
          <p className="small dim">{versionsText(serverVersion, version)}</p>
        )}
        {item.provider.slug !== PORTAL && (
          <p className="small dim break">
            Provided by {item.provider.name} ({item.provider.slug})
          </p>
        )}
      </PageHead>
      {repo && (
        <div className="note v-degraded">
          <p className="grow break">
            This link launches the notebooks of <b>{repo}</b>. Their code runs in your cluster and can read your
            organization’s build variables and reach its network, so install them only if you trust their authors.
          </p>
        </div>
      )}
      {state.problem ? <ProblemPanel problem={state.problem} alert /> : null}
      <form
        id="install"
        className="split"
        style={{ '--rail': '23rem' }}
        noValidate
        onSubmit={(event) => {
          event.preventDefault()
          if (blocked === state.blocked) state.submit(extras.extras)
        }}
      >
        <div className="card">
          <div className="pad form-pad">
            {source && (
              <SourceBlock org={org} kind={source.kind} state={state} plan={extras.plan} onKind={source.setKind} />
            )}
            <NameBlock item={item} state={state} />
            <PlanBlock
              item={item}
              without={state.without}
              chosen={plan?.name ?? ''}
              isSize={source !== null}
              onPlan={state.setPlan}
            />
            {asksWhere && <WhereBlock org={org} state={state} places={fixed || own ? null : places} />}
            <ExtrasBlock state={state} extras={extras} />
            {item.kind === 'stack' && <MembersBlock item={item} fields={fieldsOf(form.schema)} state={state} />}
            {hasData && <BackupsBlock org={org} cluster={clusters?.find((one) => one.id === checked?.cluster.id)} />}
            <ManagedBlock item={item} state={state} />
            <AdvancedBlock fold={fold} contents={contentsOf(form, state, hiddenPaths)}>
              <ReleaseFields item={item} version={version} state={state} />
              {item.kind === 'package' && (
                <>
                  <Suspense
                    fallback={
                      <div className="stack">
                        {[1, 2, 3].map((n) => (
                          <Skeleton key={n} height="2.6rem" />
                        ))}
                      </div>
                    }
                  >
                    <SchemaForm
                      schema={form.schema}
                      secretPaths={form.secrets}
                      base={state.base}
                      values={state.values}
                      secrets={state.secrets}
                      errors={state.fieldErrors}
                      options={state.options}
                      bindable={state.bindable}
                      hiddenPaths={hiddenPaths}
                      clusterName={checked?.cluster.name ?? null}
                      onChange={(values) => state.setValues(values, state.secrets)}
                      onSecrets={(secrets) => state.setValues(state.values, secrets)}
                      onUnreadable={state.onUnreadable}
                    />
                  </Suspense>
                  <HooksSection timeout={state.hookTimeout} onTimeout={state.setHookTimeout} />
                </>
              )}
            </AdvancedBlock>
          </div>
        </div>
        <aside className="stack sticky" aria-label="Check and values">
          <CheckCard
            clusters={state.clusters}
            checked={checked}
            takes={takes}
            refusal={state.refusal}
            valid={state.valid}
            checking={state.checking}
            isWaiting={state.isWaiting}
            hasSourceProblem={extras.plan.hasProblem}
          />
          <div hidden={!fold[0]}>
            <Suspense fallback={<SkeletonCard />}>
              <ValuesPanel
                heading={`${item.kind} ${item.name} ${version}${plan ? `, plan ${plan.name}` : ''}`}
                base={state.base}
                values={state.values}
                secrets={state.secrets}
                secretPaths={form.secrets}
                errors={state.pathErrors}
                parts={item.kind === 'stack' ? item.members.map((each) => each.name) : undefined}
                onChange={state.setValues}
                onUnreadable={state.onUnreadable}
              />
            </Suspense>
          </div>
        </aside>
      </form>
      <div className="paybar">
        <div className="grow">
          <b>{state.name || item.title}</b>{' '}
          <span className="dim">
            {plan ? `· ${plan.title}` : ''}
            {state.place ? ` in ${state.place.label}` : checked && ` on ${checked.cluster.name}`}
            {added.length > 0 && `, with ${formatList(added)}`}
            {added.length === 0 && takes && requestsText(takes) && (
              <span className="extra"> · requests {requestsText(takes)}</span>
            )}
          </span>
          {blocked && (
            <div className="small dim why-not break" id="why-not">
              {blocked}
            </div>
          )}
        </div>
        <ButtonLink
          variant="quiet"
          to="/o/$org/catalogue/$package"
          params={{ org, package: referenceOf(item) }}
          search={destination}
        >
          Cancel
        </ButtonLink>
        <Button
          type="submit"
          form="install"
          variant="main"
          busy={state.installing}
          disabled={!mayChange || blocked !== null}
          aria-describedby={blocked ? 'why-not' : undefined}
        >
          Install
        </Button>
      </div>
    </>
  )
}
