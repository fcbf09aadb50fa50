/** A service's header and tabs, with the active tab's page below. */
import '../../styles/ops.css'
import './service.css'
import { usePrefetchQuery, useQuery } from '@tanstack/react-query'
import { Link, Outlet, useLocation, useParams } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { asProblem } from '../../api/client'
import type { Service } from '../../api/types'
import { ButtonLink } from '../../components/button'
import { ManagedTag } from '../../components/managed-by'
import { MuteDialog } from '../../components/mute-dialog'
import { PageHead, Tabs } from '../../components/page'
import { PracticeTag } from '../../components/practice-tag'
import { QueryView, SkeletonCard } from '../../components/states'
import { Tile } from '../../components/tile'
import { useNow } from '../../components/time'
import { Verdict } from '../../components/verdict'
import { isActive, operationTitle } from '../../lib/operations'
import { historyQuery } from '../../lib/revisions'
import { absenceText } from '../../lib/services'
import { useMayChange, useMayOperate } from '../../lib/session'
import { packageVersionText, softwareName } from '../../lib/software'
import { serviceQuery } from '../../lib/subjects'
import { EnvironmentOfService } from '../projects'
import { ManagedByProvider, ManagementNotices, managementQuery } from '../support'
import { copiesQuery } from './api/copies'
import { connectionQuery } from './api/get-connection'
import { objectsQuery } from './api/get-objects'
import { proceduresQuery } from './api/procedures'
import { protectionQuery } from './api/protection'
import { ByName } from './components/by-name'
import { CheckDialog } from './components/check-dialog'
import { ExportDialog } from './components/export-dialog'
import { FailureNote } from './components/failure-note'
import { LabelTags } from './components/label-tags'
import { LabelsDialog } from './components/labels-dialog'
import { MoveDialog } from './components/move-dialog'
import { ProcedureDialog } from './components/procedure-dialog'
import { RestartDialog } from './components/restart-dialog'
import { RetryDialog } from './components/retry-dialog'
import { ServiceActions } from './components/service-actions'
import { ShareDialog } from './components/share-dialog'
import { SuspendDialog } from './components/suspend-dialog'
import { UninstallDialog } from './components/uninstall-dialog'
import { UninstalledNote } from './components/uninstalled-note'
import { VersionNotice } from './components/version-notice'
import { ImportCard } from './imports/import-card'
import { SourceDialog } from './imports/source-dialog'
import { hasUnfinishedRequest, headerFacts, healthView } from './rules/facts'
import { tabPaths, tabsOf } from './rules/tabs'
import { useDialog } from './use-dialog'

/** Asked beside the service itself, so that the tabs appear with the header. */
function useOffers(id: string, service: Service | undefined): { connect: boolean; backups: boolean } {
  const { data: connection } = useQuery(connectionQuery(id))
  const protection = useQuery(protectionQuery(id)).data
  const { backups, volume_backups: volumes } = protection ?? {}
  const isPresent = service?.state === 'present'
  const hasNoAddress = (service?.health.verdict === 'healthy' || service?.is_job) && connection?.endpoints.length === 0
  return {
    connect: isPresent && !hasNoAddress,
    backups: Boolean(
      volumes?.last_at || (isPresent ? backups || (volumes && volumes.state !== 'unsupported') : backups?.restore),
    ),
  }
}

function Dialogs({ service, org }: { service: Service; org: string }): ReactElement {
  const { opened, close } = useDialog()
  const mayChange = useMayChange() && service.state === 'present'
  const mayRun = useMayOperate() && service.state === 'present'
  const { data } = useQuery({ ...proceduresQuery(service.id), enabled: mayRun })
  const procedure = (mayRun && data?.results.find((one) => one.name === opened.run)) || null
  return (
    <>
      <ProcedureDialog service={service} org={org} procedure={procedure} onClose={close} />
      <RetryDialog service={service} org={org} opened={opened.do === 'retry'} onClose={close} />
      <RestartDialog service={service} org={org} opened={opened.do === 'restart'} onClose={close} />
      {(opened.do === 'suspend' || opened.do === 'resume') && mayRun && (
        <SuspendDialog service={service} org={org} verb={opened.do} onClose={close} />
      )}
      {(opened.do === 'probe' || opened.do === 'test') && mayRun && (
        <CheckDialog service={service} org={org} check={opened.do} onClose={close} />
      )}
      {opened.do === 'move' && mayChange && <MoveDialog service={service} org={org} onClose={close} />}
      {opened.do === 'mute' && (
        <MuteDialog org={org} name={service.name} target={{ service: service.id }} onClose={close} />
      )}
      {opened.do === 'label' && <LabelsDialog service={service} onClose={close} />}
      {opened.do === 'share' && mayChange && <ShareDialog service={service} org={org} onClose={close} />}
      {opened.do === 'import' && mayChange && <SourceDialog service={service} org={org} onClose={close} />}
      <ExportDialog service={service} opened={opened.do === 'export'} onClose={close} />
      <UninstallDialog service={service} org={org} opened={opened.do === 'uninstall'} onClose={close} />
    </>
  )
}

/** The health of the service, which every tab shows. */
function Health({ service }: { service: Service }): ReactElement {
  const view = healthView(service, useNow())
  return (
    <span title={view.text || undefined}>
      <Verdict verdict={view.verdict}>{absenceText(service)}</Verdict>
    </span>
  )
}

/** Says that the service is one of several copies. Its own key keeps it from being read again after each change. */
function CopyRole({ service, org }: { service: Service; org: string }): ReactElement | null {
  const { data } = useQuery({ ...copiesQuery(service.id), queryKey: ['copy-role', service.id] })
  if (!data || data.results.length < 2) return null
  return (
    <>
      {' '}
      ·{' '}
      <Link to="/o/$org/services/$id/settings/availability" params={{ org, id: service.id }}>
        one of {data.results.length} copies
      </Link>
    </>
  )
}

function Head({ service, org, canConnect }: { service: Service; org: string; canConnect: boolean }): ReactElement {
  const enabled = hasUnfinishedRequest(service) && service.installed
  const workloads = useQuery({ ...objectsQuery(service.id), enabled }).data?.workloads
  const revisions = useQuery({ ...historyQuery(service.id), enabled }).data
  const facts = headerFacts(service, workloads, revisions)
  return (
    <PageHead
      title={service.name}
      state={service.state === 'present' && <Health service={service} />}
      crumbs={[{ label: 'Services', link: { to: '/o/$org/services', params: { org } } }]}
      tile={<Tile iconUrl={service.package.icon_url} size="lg" />}
      acts={<ServiceActions service={service} org={org} canConnect={canConnect} />}
      lead={
        <>
          {softwareName(service.package.title, facts.serverVersion)} on{' '}
          <Link to="/o/$org/clusters/$id" params={{ org, id: service.cluster.id }}>
            {service.cluster.name}
          </Link>
          <PracticeTag cluster={service.cluster} /> · {facts.size && `${facts.size} · `}
          <small>{packageVersionText(facts.version)}</small>
          {facts.requested && ` · requested: ${facts.requested}`}
          {service.is_standby && (
            <>
              {' '}
              ·{' '}
              <Link to="/o/$org/services/$id/settings/availability" params={{ org, id: service.id }}>
                read-only standby
              </Link>
            </>
          )}
          <EnvironmentOfService service={service} org={org} />
          <CopyRole service={service} org={org} />
          {service.stack && (
            <>
              {' '}
              · part of{' '}
              <Link to="/o/$org/stacks/$id" params={{ org, id: service.stack.id }}>
                {service.stack.name}
              </Link>
            </>
          )}
          <ManagedByProvider service={service.id} org={org} />
          <ManagedTag by={service.managed_by} />
          <LabelTags labels={service.labels} org={org} />
        </>
      }
    />
  )
}

export function ServiceLayout(): ReactElement {
  const { org, id } = useParams({ from: '/app/o/$org/services/$id' })
  const query = useQuery(serviceQuery(id))
  const offers = useOffers(id, query.data)
  usePrefetchQuery(managementQuery(id)) // so that an incident appears with the header
  const path = useLocation({ select: ({ pathname }) => pathname.split(id)[1] ?? '' })
  if (!query.data && query.error && asProblem(query.error).status === 404)
    return <ByName org={org} name={id} problem={query.error} />
  return (
    <QueryView
      page
      query={query}
      what="the service"
      skeleton={
        <>
          <SkeletonCard lines={2} />
          <SkeletonCard lines={3} />
          <SkeletonCard lines={6} />
        </>
      }
    >
      {(service) => (
        <>
          <Head service={service} org={org} canConnect={offers.connect} />
          {isActive(service.operation) && service.operation && (
            <section className="note v-progressing" role="status">
              <div className="grow">
                <b>{operationTitle(service.operation)}</b>
              </div>
              <ButtonLink small to="/o/$org/operations/$id" params={{ org, id: service.operation.id }}>
                View operation
              </ButtonLink>
            </section>
          )}
          {service.operation && hasUnfinishedRequest(service) && (
            <FailureNote service={service} operation={service.operation} org={org} />
          )}
          {service.state === 'uninstalled' && <UninstalledNote service={service} org={org} />}
          <ManagementNotices service={service.id} />
          <VersionNotice service={service} org={org} />
          <ImportCard service={service} org={org} />
          <Tabs label="Service">
            {tabsOf(service, offers, path).map((tab) => (
              <Link
                key={tab}
                to={`/o/$org/services/$id${tabPaths[tab]}`}
                params={{ org, id }}
                activeOptions={{ exact: tab !== 'Settings', includeSearch: false }}
                activeProps={{ 'aria-current': 'page' }}
              >
                {tab}
              </Link>
            ))}
          </Tabs>
          <Outlet />
          <Dialogs service={service} org={org} />
        </>
      )}
    </QueryView>
  )
}
