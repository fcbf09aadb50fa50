/** For providers: one service that they manage, with its health, its diagnostics and the actions on it. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useParams, useSearch } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import { asProblem } from '../../api/client'
import type { ManagedServiceDetail } from '../../api/types'
import { Button, ButtonLink } from '../../components/button'
import { Icon, VerdictIcon } from '../../components/icon'
import { Menu, type MenuItem } from '../../components/menu'
import { PageHead, Tabs } from '../../components/page'
import { ProblemPanel } from '../../components/problem-panel'
import { QueryView } from '../../components/states'
import { Verdict } from '../../components/verdict'
import { capitalize } from '../../lib/format'
import { useLastError } from '../../lib/last-error'
import { useMayChange, useRole } from '../../lib/session'
import { type GrantPath, managedServiceQuery } from './api/managed'
import { ActionDialog, StopDialog } from './components/action-dialogs'
import { EventTable } from './components/diagnostics'
import { LogsTab, MetricsTab, OverviewTab } from './components/managed-tabs'
import { TitledCard } from './components/titled-card'
import { type ActionName, actionKinds, actionRefusal } from './rules/actions'
import { supportTexts } from './rules/texts'

interface Props {
  path: GrantPath
  service: ManagedServiceDetail
}

function Actions({ path, service }: Props): ReactElement {
  const mayChange = useMayChange()
  const isOwner = useRole() === 'owner'
  const navigate = useNavigate({ from: '/p/$provider/managed/$grant' })
  const [dialog, setDialog] = useState<ActionName | 'stop' | null>(null)
  const close = () => setDialog(null)
  const showProgress = () => {
    close()
    void navigate({ search: {} })
  }
  const items: MenuItem[] = [
    ...(Object.keys(actionKinds) as ActionName[]).map((action) => ({
      label: actionKinds[action].label,
      disabled: actionRefusal(action, service, mayChange),
      onSelect: () => setDialog(action),
    })),
    {
      label: 'Stop managing',
      danger: true,
      disabled: isOwner ? undefined : 'An owner can do this.',
      onSelect: () => setDialog('stop'),
    },
  ]
  return (
    <>
      <Menu label="Actions" items={items}>
        <Button variant="main">
          Actions <Icon name="down" />
        </Button>
      </Menu>
      {dialog === 'stop' && <StopDialog path={path} service={service} onClose={close} />}
      {dialog && dialog !== 'stop' && (
        <ActionDialog path={path} service={service} action={dialog} onRequested={showProgress} onClose={close} />
      )}
    </>
  )
}

function Ready({ path, service }: Props): ReactElement {
  const { tab } = useSearch({ from: '/app/p/$provider/managed/$grant' })
  const facts = [
    `${service.package_title} ${service.version}`,
    service.plan && `plan ${service.plan}`,
    service.status.kubernetes && `Kubernetes ${service.status.kubernetes}`,
    service.is_simulated && 'simulated on a practice cluster',
  ]
  return (
    <>
      <PageHead
        title={`${service.name} of ${service.organization_name}`}
        state={<Verdict verdict={service.verdict} />}
        lead={facts.filter(Boolean).join(' · ')}
        crumbs={[{ label: 'Support', link: { to: '/p/$provider/support', params: { provider: path.slug } } }]}
        acts={<Actions path={path} service={service} />}
      />
      {service.is_on_customer_side && (
        <p className="note v-degraded">
          <VerdictIcon verdict="degraded" />
          <span className="grow">
            <b>{service.cause}.</b> {supportTexts.customerSide}
          </span>
        </p>
      )}
      {service.awaiting_approval.length > 0 && (
        <div className="note" role="status">
          <Icon name="clock" />
          <div className="grow break">
            <b>{supportTexts.awaitingApproval(service.organization_name)}</b>
            <ul>
              {service.awaiting_approval.map((request) => (
                <li key={request}>{request}</li>
              ))}
            </ul>
          </div>
        </div>
      )}
      <Tabs label="Managed service">
        {([undefined, 'events', 'logs', 'metrics'] as const).map((name) => (
          <Link
            key={name ?? 'overview'}
            from="/p/$provider/managed/$grant"
            to="."
            search={{ tab: name }}
            activeOptions={{ explicitUndefined: true }}
          >
            {capitalize(name ?? 'overview')}
          </Link>
        ))}
      </Tabs>
      {tab === undefined && <OverviewTab service={service} />}
      {tab === 'events' && (
        <TitledCard title="Events">
          <EventTable events={service.status.events} />
        </TitledCard>
      )}
      {tab === 'logs' && <LogsTab path={path} />}
      {tab === 'metrics' && <MetricsTab path={path} />}
    </>
  )
}

export function ManagedPage(): ReactElement {
  const { provider, grant } = useParams({ from: '/app/p/$provider/managed/$grant' })
  const path = { slug: provider, grant }
  const query = useQuery(managedServiceQuery(path))
  const error = useLastError(query)
  // What is in the cache is not shown once access has ended.
  const { status } = asProblem(error)
  if (status === 403) return <ProblemPanel problem={error} page />
  if (status === 404)
    return (
      <PageHead
        title={supportTexts.notManaged}
        lead="Its management has ended, or it was moved or uninstalled."
        acts={
          <ButtonLink to="/p/$provider/support" params={{ provider }}>
            View managed services
          </ButtonLink>
        }
      />
    )
  return (
    <QueryView page query={query} what="the service">
      {(service) => <Ready key={grant} path={path} service={service} />}
    </QueryView>
  )
}
