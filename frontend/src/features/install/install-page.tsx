/** The install page: loads the package, its form and what the link names, and keeps the draft. */
import { usePrefetchQuery, useQuery } from '@tanstack/react-query'
import { useParams, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Package, PackageForm, Service, ServiceValues } from '../../api/types'
import { ChartView } from '../../components/chart-view'
import { Loading, QueryView, Skeleton, SkeletonCard } from '../../components/states'
import { backupStorageQuery } from '../../lib/backup-storage'
import { withoutMasks } from '../../lib/form/masks'
import { packageFormQuery, packageQuery, referenceOf } from '../../lib/packages'
import { environmentQuery, projectsQuery } from '../../lib/projects'
import { serviceValuesQuery } from '../../lib/service-values'
import { useOrg } from '../../lib/session'
import { clustersQuery, serviceQuery } from '../../lib/subjects'
import { InstallForm } from './install-form'
import { launchValues } from './rules/launch'
import { type Place, placeOf } from './rules/place'
import { useDraft } from './use-draft'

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
  usePrefetchQuery(clustersQuery(org))
  usePrefetchQuery(projectsQuery(org))
  return (
    <ChartView org={org} page query={query} what={name} skeleton={<InstallSkeleton />}>
      {(item) => <WithPlace key={item.name} org={org} item={item} />}
    </ChartView>
  )
}

interface Loaded {
  org: string
  item: Package
  fixed: Place | null
  app: Service | undefined
}

/** Waits for the environment and the app that the link names. Without them, the service would land elsewhere. */
function WithPlace({ org, item }: { org: string; item: Package }): ReactElement {
  const { environment: id, bind } = useSearch({ from: '/app/o/$org/catalogue/$package/install' })
  const environment = useQuery({ ...environmentQuery(id ?? ''), enabled: id !== undefined })
  const service = useQuery({ ...serviceQuery(bind ?? ''), enabled: bind !== undefined })
  const waiting = (query: typeof environment | typeof service, what: string) => (
    <QueryView<unknown> page query={query} what={what} skeleton={<InstallSkeleton />}>
      {() => null}
    </QueryView>
  )
  if (id && !environment.data) return waiting(environment, 'the environment')
  if (bind && !service.data) return waiting(service, 'the app')
  const app = service.data
  const beside = app && {
    id: app.id,
    label: `the namespace of ${app.name}`,
    cluster: app.cluster,
    namespace: app.namespace,
  }
  const fixed = environment.data ? placeOf(environment.data) : (beside ?? null)
  const isBeside = app?.cluster.id === fixed?.cluster.id && app?.namespace === fixed?.namespace
  return <WithFormer key={fixed?.id} org={org} item={item} fixed={fixed} app={isBeside ? app : undefined} />
}

/** Waits for the previous values of a service being reinstalled; without them, shows the normal form. */
function WithFormer(loaded: Loaded): ReactElement {
  const { from } = useSearch({ from: '/app/o/$org/catalogue/$package/install' })
  const enabled = from !== undefined && loaded.item.kind === 'package'
  const values = useQuery({ ...serviceValuesQuery(from ?? ''), enabled })
  if (values.isLoading)
    return (
      <Loading what="the previous values" onRetry={() => void values.refetch()}>
        <InstallSkeleton />
      </Loading>
    )
  return <WithForm key={from ?? ''} {...loaded} former={values.data} />
}

function WithForm({ former, ...loaded }: Loaded & { former: ServiceValues | undefined }): ReactElement {
  const { org, item, fixed } = loaded
  const search = useSearch({ from: '/app/o/$org/catalogue/$package/install' })
  const { from, source: _, environment: _environment, bind: _bind, repo, ref, path, ...wished } = search
  const chosen = { ...wished, ...(wished.cluster && { environment: null }) }
  const id = [org, referenceOf(item), from, fixed?.id, repo, ref, path].filter(Boolean).join(':')
  const projects = useQuery(projectsQuery(org)).data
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
        <InstallForm
          {...loaded}
          projects={projects}
          form={form}
          version={version}
          draftId={id}
          draft={draft}
          setDraft={setDraft}
        />
      )}
    </ChartView>
  )
}
