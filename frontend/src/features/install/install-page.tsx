/** The install page: name, plan and cluster suffice; everything else is collapsed with a summary of its values. */
import { usePrefetchQuery, useQuery } from '@tanstack/react-query'
import { useParams, useSearch } from '@tanstack/react-router'
import { lazy, type ReactElement, Suspense } from 'react'
import type { Package, PackageForm, ServiceValues } from '../../api/types'
import { Button, ButtonLink } from '../../components/button'
import { ChartView } from '../../components/chart-view'
import { PageHead } from '../../components/page'
import { ProblemPanel } from '../../components/problem-panel'
import { Loading, Skeleton, SkeletonCard } from '../../components/states'
import { Tile } from '../../components/tile'
import { backupStorageQuery } from '../../lib/backup-storage'
import { withoutMasks } from '../../lib/form/masks'
import { mergeValues } from '../../lib/form/values'
import { count, requestsText } from '../../lib/format'
import { packageFormQuery, packageQuery, referenceOf } from '../../lib/packages'
import { pricesQuery } from '../../lib/prices'
import { serviceValuesQuery } from '../../lib/service-values'
import { useMayChange, useOrg } from '../../lib/session'
import { packageVersionText, softwareName } from '../../lib/software'
import { BackupsBlock } from './components/backups-block'
import { CheckCard } from './components/check-card'
import { ClusterBlock } from './components/cluster-block'
import { HooksSection } from './components/hooks-section'
import { MembersBlock } from './components/members-block'
import { NameBlock } from './components/name-block'
import { PlanBlock } from './components/plan-block'
import { SettingsBlock } from './components/settings-block'
import { SourceBlock } from './components/source-block'
import { chosenServerVersion } from './rules/choice'
import { launchValues } from './rules/launch'
import { installTexts } from './rules/texts'
import { useDraft } from './use-draft'
import { useInstallForm } from './use-install-form'
import { useSource } from './use-source'

const SchemaForm = lazy(() =>
  import('../../components/schema-form/schema-form').then((module) => ({ default: module.SchemaForm })),
)
const ValuesPanel = lazy(() =>
  import('../../components/schema-form/values-panel').then((module) => ({ default: module.ValuesPanel })),
)

function InstallSkeleton(): ReactElement {
  return (
    <div className="stack">
      <Skeleton width="14rem" height="1.6rem" />
      <div className="split">
        <SkeletonCard lines={12} />
        <SkeletonCard lines={6} />
      </div>
    </div>
  )
}

export function InstallPage(): ReactElement {
  const org = useOrg()
  const { package: name } = useParams({ from: '/app/o/$org/catalogue/$package/install' })
  const query = useQuery(packageQuery(name))
  usePrefetchQuery(backupStorageQuery(org))
  return (
    <ChartView org={org} page query={query} what={name} skeleton={<InstallSkeleton />}>
      {(item) => <WithFormer key={item.name} org={org} item={item} />}
    </ChartView>
  )
}

/** Waits for the previous values of a service being reinstalled; without them, shows the normal form. */
function WithFormer({ org, item }: { org: string; item: Package }): ReactElement {
  const { from } = useSearch({ from: '/app/o/$org/catalogue/$package/install' })
  const values = useQuery({ ...serviceValuesQuery(from ?? ''), enabled: from !== undefined && item.kind === 'package' })
  if (values.isLoading)
    return (
      <Loading what="the previous values" onRetry={() => void values.refetch()}>
        <InstallSkeleton />
      </Loading>
    )
  return <WithForm key={from ?? ''} org={org} item={item} former={values.data} />
}

function WithForm({
  org,
  item,
  former,
}: {
  org: string
  item: Package
  former: ServiceValues | undefined
}): ReactElement {
  const { from, source: _, repo, ref, path, ...chosen } = useSearch({ from: '/app/o/$org/catalogue/$package/install' })
  const id = [org, referenceOf(item), from, repo, ref, path].filter(Boolean).join(':')
  const [draft, setDraft] = useDraft(
    id,
    {
      ...chosen,
      ...(repo && { values: launchValues({ repo, ref, path }) }),
      ...(former && { version: former.version, values: withoutMasks(former.values) }),
    },
    from ? {} : chosen,
  )
  const version = item.versions.some((each) => each.version === draft.version)
    ? (draft.version ?? item.version)
    : item.version
  const query = useQuery(packageFormQuery(referenceOf(item), version))
  return (
    <ChartView org={org} page query={query} what={`the form of ${item.title}`} skeleton={<InstallSkeleton />}>
      {(form: PackageForm) => (
        <Ready org={org} item={item} form={form} version={version} draftId={id} draft={draft} setDraft={setDraft} />
      )}
    </ChartView>
  )
}

function Ready(props: Parameters<typeof useInstallForm>[0]): ReactElement {
  const { org, item, form, version } = props
  const mayChange = useMayChange()
  const { repo } = useSearch({ from: '/app/o/$org/catalogue/$package/install' })
  const state = useInstallForm(props)
  const prices = useQuery(pricesQuery(item.provider.slug, item.name)).data ?? []
  const source = useSource(state)
  const { plan, checked, takes } = state
  return (
    <>
      <PageHead
        title={source?.isApp ? installTexts.appTitle : installTexts.title(item.title)}
        lead={
          item.kind === 'stack'
            ? `One click installs ${count(item.members.length, 'service')}, ` +
              'each bound to the others it needs. They are checked together first.'
            : `Choose ${source ? 'a source, ' : ''}a name, a cluster and a plan. Everything else has a default.`
        }
        tile={<Tile name={item.name} title={item.title} iconUrl={item.icon_url} category={item.category} />}
        crumbs={[
          { label: 'Catalogue', link: { to: '/o/$org/catalogue', params: { org } } },
          {
            label: item.title,
            link: { to: '/o/$org/catalogue/$package', params: { org, package: referenceOf(item) } },
          },
        ]}
      >
        {item.kind === 'package' && !source?.isApp && (
          <p>
            <b>
              {softwareName(
                item.title,
                chosenServerVersion(form, mergeValues(state.base, state.values)) ??
                  item.versions.find((each) => each.version === version)?.app_version,
              )}
            </b>{' '}
            <small className="dim">{packageVersionText(version)}</small>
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
          state.submit()
        }}
      >
        <div className="card">
          <div className="pad form-pad">
            {source && <SourceBlock org={org} kind={source.kind} state={state} onKind={source.setKind} />}
            <NameBlock
              item={item}
              name={state.name}
              namespace={state.namespace}
              version={version}
              check={state.nameCheck}
              checking={state.nameChecking}
              hasCheckFailed={state.hasNameCheckFailed}
              cluster={checked?.cluster.id ?? null}
              options={state.options}
              errors={state.ownErrors}
              onName={state.setName}
              onNamespace={state.setNamespace}
              onVersion={state.setVersion}
            />
            <PlanBlock plans={item.plans} prices={prices} chosen={plan?.name ?? ''} onPlan={state.setPlan} />
            <ClusterBlock
              org={org}
              clusters={state.clusters}
              chosen={checked?.cluster.id ?? null}
              kept={state.nameCheck?.kept?.cluster ?? null}
              checking={state.checking}
              error={state.checkError}
              onCluster={state.setCluster}
              onCheck={state.checkAgain}
            />
            {Boolean((takes ?? plan?.requests)?.storage) && <BackupsBlock org={org} />}
            {item.kind === 'stack' && (
              <MembersBlock
                item={item}
                name={state.name}
                plan={plan?.name ?? ''}
                without={state.without}
                onWithout={state.setWithout}
              />
            )}
            {item.kind === 'package' && (
              <SettingsBlock isFolded={source?.isApp === true} state={state}>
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
                    hiddenPaths={source?.hiddenPaths}
                    clusterName={checked?.cluster.name ?? null}
                    onChange={(values) => state.setValues(values, state.secrets)}
                    onSecrets={(secrets) => state.setValues(state.values, secrets)}
                    onUnreadable={state.onUnreadable}
                  />
                </Suspense>
                <HooksSection timeout={state.hookTimeout} onTimeout={state.setHookTimeout} />
              </SettingsBlock>
            )}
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
          />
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
        </aside>
      </form>
      <div className="paybar">
        <div className="grow">
          <b>{state.name || item.title}</b>{' '}
          <span className="dim">
            {plan ? `· ${plan.title}` : ''}
            {checked ? ` on ${checked.cluster.name}` : ''}
            {takes && requestsText(takes) && <span className="extra"> · requests {requestsText(takes)}</span>}
          </span>
          {state.blocked && (
            <div className="small dim why-not break" id="why-not">
              {state.blocked}
            </div>
          )}
        </div>
        <ButtonLink variant="quiet" to="/o/$org/catalogue/$package" params={{ org, package: referenceOf(item) }}>
          Cancel
        </ButtonLink>
        <Button
          type="submit"
          form="install"
          variant="main"
          busy={state.installing}
          disabled={!mayChange || state.blocked !== null}
          aria-describedby={state.blocked ? 'why-not' : undefined}
        >
          Install
        </Button>
      </div>
    </>
  )
}
