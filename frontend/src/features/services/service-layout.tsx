/** A service's header and tabs, with the active tab's page below. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { Link, Outlet, useLocation, useNavigate, useParams, useSearch } from '@tanstack/react-router'
import { type ReactElement, useEffect } from 'react'
import type { Service } from '../../api/types'
import { Button, ButtonLink } from '../../components/button'
import { Icon } from '../../components/icon'
import { Menu, type MenuItem } from '../../components/menu'
import { MuteDialog } from '../../components/mute-dialog'
import { OpenButton } from '../../components/open-button'
import { PageHead, Tabs } from '../../components/page'
import { QueryView, SkeletonCard } from '../../components/states'
import { Tile } from '../../components/tile'
import { Moment, useNow } from '../../components/time'
import { Verdict } from '../../components/verdict'
import { isActive, operationTitle } from '../../lib/operations'
import { referenceOf } from '../../lib/packages'
import { pagesQuery } from '../../lib/service-pages'
import { absenceText, isNotInstalled } from '../../lib/services'
import { useMayChange } from '../../lib/session'
import { serviceQuery } from '../../lib/subjects'
import { proceduresQuery } from './api/procedures'
import { ExportDialog } from './components/export-dialog'
import { LabelTags } from './components/label-tags'
import { LabelsDialog } from './components/labels-dialog'
import { ProcedureDialog } from './components/procedure-dialog'
import { RestartDialog } from './components/restart-dialog'
import { RetryDialog } from './components/retry-dialog'
import { ShareButton } from './components/share-button'
import { UninstallDialog } from './components/uninstall-dialog'
import { VersionNotice } from './components/version-notice'
import { healthView } from './rules/facts'
import { serviceTexts } from './rules/texts'

const tabs = [
  { to: '/o/$org/services/$id', label: 'Overview' },
  { to: '/o/$org/services/$id/connect', label: 'Connect' },
  { to: '/o/$org/services/$id/logs', label: 'Logs' },
  { to: '/o/$org/services/$id/console', label: 'Console' },
  { to: '/o/$org/services/$id/metrics', label: 'Metrics' },
  { to: '/o/$org/services/$id/timeline', label: 'Timeline' },
  { to: '/o/$org/services/$id/values', label: 'Values' },
  { to: '/o/$org/services/$id/history', label: 'History' },
] as const

function Actions({ service, org }: { service: Service; org: string }): ReactElement | null {
  const { data: procedures } = useQuery({ ...proceduresQuery(service.id), enabled: service.state === 'present' })
  const { data: pages } = useQuery({ ...pagesQuery(service.id), enabled: service.state === 'present' })
  const { run } = useSearch({ from: '/app/o/$org/services/$id' })
  const tab = useLocation({ select: (location) => location.pathname.split(service.id)[1] ?? '' })
  const navigate = useNavigate()
  const mayChange = useMayChange()
  const params = { org, id: service.id }
  const ask = (name: string | undefined) =>
    void navigate({ to: '.', search: name ? { run: name } : {}, replace: name === undefined })
  const procedure = mayChange ? (procedures?.results.find((one) => one.name === run) ?? null) : null
  const refused = mayChange ? undefined : 'Owners and members can do this'
  const busy = isActive(service.operation) ? 'Another operation is in progress' : undefined
  const items: MenuItem[] = [
    {
      label: service.update ? `Upgrade to ${service.update.version}` : 'Change values or plan',
      icon: 'edit',
      disabled: refused,
      onSelect: () => void navigate({ to: '/o/$org/services/$id/values', params, search: { do: 'change' } }),
    },
    {
      label: 'Roll back',
      icon: 'restart',
      disabled: refused,
      onSelect: () => void navigate({ to: '/o/$org/services/$id/history', params }),
    },
    {
      label: 'Restart',
      icon: 'restart',
      disabled: refused ?? busy ?? (isNotInstalled(service) ? 'It is not installed' : undefined),
      onSelect: () => void navigate({ to: '/o/$org/services/$id', params, search: { do: 'restart' } }),
    },
    {
      label: 'Retry',
      icon: 'restart',
      disabled: refused ?? busy,
      onSelect: () => void navigate({ to: '/o/$org/services/$id', params, search: { do: 'retry' } }),
    },
    ...(procedures?.results ?? []).map(
      (one): MenuItem => ({
        label: one.title,
        icon: 'play',
        disabled: refused ?? busy,
        onSelect: () => ask(one.name),
      }),
    ),
    {
      label: 'Mute alerts',
      icon: 'bell',
      disabled: refused,
      onSelect: () => void navigate({ to: '/o/$org/services/$id', params, search: { do: 'mute' } }),
    },
    {
      label: 'Labels',
      icon: 'tag',
      disabled: refused,
      onSelect: () => void navigate({ to: '/o/$org/services/$id', params, search: { do: 'label' } }),
    },
    {
      label: 'Export',
      icon: 'down-load',
      disabled: isNotInstalled(service) ? 'It is not installed' : undefined,
      onSelect: () => void navigate({ to: '/o/$org/services/$id', params, search: { do: 'export' } }),
    },
    {
      label: 'Uninstall',
      icon: 'trash',
      danger: true,
      disabled: refused,
      onSelect: () => void navigate({ to: '/o/$org/services/$id', params, search: { do: 'uninstall' } }),
    },
  ]
  if (service.state === 'uninstalled') {
    return mayChange ? (
      <ButtonLink
        variant="main"
        to="/o/$org/catalogue/$package/install"
        params={{ org, package: referenceOf(service.package) }}
        search={{
          plan: service.plan || undefined,
          cluster: service.cluster.id,
          name: service.name,
          namespace: service.namespace,
          from: service.id,
        }}
      >
        <Icon name="plus" />
        Install again
      </ButtonLink>
    ) : null
  }
  const opens = Boolean(pages?.results.length && !pages.refusal)
  return (
    <>
      {pages && <OpenButton pages={pages} />}
      {!tab.startsWith('/connect') && (
        <ButtonLink
          variant={opens || tab.startsWith('/values') ? 'plain' : 'main'}
          to="/o/$org/services/$id/connect"
          params={params}
        >
          <Icon name="link" />
          Connect
        </ButtonLink>
      )}
      {mayChange && <ShareButton service={service} org={org} />}
      <Menu label="More actions" items={items}>
        <Button>
          More <Icon name="down" />
        </Button>
      </Menu>
      <ProcedureDialog service={service} org={org} procedure={procedure} onClose={() => ask(undefined)} />
    </>
  )
}

/** "installed", or "requested" while its install has not succeeded. */
function since(service: Service): string {
  const install = service.operation?.kind === 'install' || service.operation?.kind === 'install_stack'
  return install && service.operation?.state !== 'succeeded' ? serviceTexts.requested : serviceTexts.installed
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

function Head({ service, org }: { service: Service; org: string }): ReactElement {
  return (
    <PageHead
      title={service.name}
      state={service.state === 'present' && <Health service={service} />}
      crumbs={[{ label: 'Services', link: { to: '/o/$org/services', params: { org } } }]}
      tile={
        <Tile name={service.package.name} title={service.package.title} iconUrl={service.package.icon_url} size="lg" />
      }
      acts={<Actions service={service} org={org} />}
      lead={
        <>
          {service.package.title} on{' '}
          <Link to="/o/$org/clusters/$id" params={{ org, id: service.cluster.id }}>
            {service.cluster.name}
          </Link>
          {service.cluster.is_practice && (
            <>
              {' '}
              <span className="tag">practice</span>
            </>
          )}{' '}
          · namespace <code>{service.namespace}</code> · {since(service)} <Moment at={service.created_at} />
          {service.created_by ? ` by ${service.created_by}` : ''}
          {service.stack && (
            <>
              {' '}
              · part of{' '}
              <Link to="/o/$org/stacks/$id" params={{ org, id: service.stack.id }}>
                {service.stack.name}
              </Link>
            </>
          )}
          <LabelTags labels={service.labels} org={org} />
        </>
      }
    />
  )
}

export function ServiceLayout(): ReactElement {
  const { org, id } = useParams({ from: '/app/o/$org/services/$id' })
  const search = useSearch({ from: '/app/o/$org/services/$id' })
  const navigate = useNavigate()
  const query = useQuery(serviceQuery(id))
  const path = useLocation({ select: (location) => location.pathname })
  const known = query.data !== undefined
  const close = () => void navigate({ to: '/o/$org/services/$id', params: { org, id }, search: {}, replace: true })
  // biome-ignore lint/correctness/useExhaustiveDependencies: the tabs change with the path and on first load
  useEffect(() => {
    const show = () =>
      document.querySelector('.tabs [aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
    show()
    window.addEventListener('resize', show)
    return () => window.removeEventListener('resize', show)
  }, [path, known])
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
          <Head service={service} org={org} />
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
          {service.operation &&
            (service.operation.state === 'failed' || service.operation.state === 'cancelled') &&
            service.state === 'present' && (
              <section className={`note v-${service.operation.state === 'failed' ? 'failed' : 'suspended'}`}>
                <div className="grow">
                  <p>
                    <b>{operationTitle(service.operation)}</b>
                  </p>
                  {service.operation.state === 'failed' && service.operation.error && (
                    <p className="dim break">{service.operation.error.title}</p>
                  )}
                </div>
                <ButtonLink small to="/o/$org/operations/$id" params={{ org, id: service.operation.id }}>
                  View details
                </ButtonLink>
              </section>
            )}
          {service.state === 'uninstalled' && (
            <section className="note v-suspended">
              <div>
                <p>
                  <b>This service is uninstalled</b>
                </p>
                <p className="dim">
                  {service.data_kept.length > 0
                    ? serviceTexts.dataKept(service.cluster.name, service.namespace)
                    : 'Its data was deleted with it.'}
                </p>
              </div>
            </section>
          )}
          <VersionNotice service={service} org={org} />
          <Tabs label="Service">
            {tabs.map((tab) => (
              <Link
                key={tab.to}
                to={tab.to}
                params={{ org, id }}
                activeOptions={{ exact: true, includeSearch: false }}
                activeProps={{ 'aria-current': 'page' }}
              >
                {tab.label}
              </Link>
            ))}
          </Tabs>
          <Outlet />
          <RetryDialog service={service} org={org} opened={search.do === 'retry'} onClose={close} />
          <RestartDialog service={service} org={org} opened={search.do === 'restart'} onClose={close} />
          {search.do === 'mute' && (
            <MuteDialog org={org} name={service.name} target={{ service: service.id }} onClose={close} />
          )}
          {search.do === 'label' && <LabelsDialog service={service} onClose={close} />}
          <ExportDialog service={service} opened={search.do === 'export'} onClose={close} />
          <UninstallDialog service={service} org={org} opened={search.do === 'uninstall'} onClose={close} />
        </>
      )}
    </QueryView>
  )
}
