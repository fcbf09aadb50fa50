/** The buttons in a service's header: Open or Connect, Console, and the menu of actions. */

import { useQuery } from '@tanstack/react-query'
import { useLocation, useNavigate } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Service } from '../../../api/types'
import { Button, ButtonLink } from '../../../components/button'
import { Icon } from '../../../components/icon'
import { Menu, type MenuItem } from '../../../components/menu'
import { OpenButton } from '../../../components/open-button'
import { RestoreButton } from '../../../components/restore-button'
import { useLimit } from '../../../lib/limit'
import { isActive } from '../../../lib/operations'
import { referenceOf } from '../../../lib/packages'
import { historyQuery } from '../../../lib/revisions'
import { pagesQuery } from '../../../lib/service-pages'
import { historyPage, isNotInstalled, needsRetry } from '../../../lib/services'
import { useMayChange, useMayOperate } from '../../../lib/session'
import { proceduresQuery } from '../api/procedures'
import { protectionQuery } from '../api/protection'
import { hasOwnPages } from '../rules/tabs'
import { useDialog } from '../use-dialog'

function ActionsMenu({ service, org }: { service: Service; org: string }): ReactElement {
  const procedures = useQuery(proceduresQuery(service.id)).data?.results ?? []
  const { backups, volume_backups: volumes } = useQuery(protectionQuery(service.id)).data ?? {}
  const { data: revisions } = useQuery({ ...historyQuery(service.id), enabled: service.desired.generation > 1 })
  const navigate = useNavigate()
  const { open } = useDialog()
  const limit = useLimit()
  const params = { org, id: service.id }
  const refused = useMayOperate() ? undefined : 'Owners, members and operators can do this'
  const forMembers = useMayChange() ? undefined : 'Owners and members can do this'
  const busy = isActive(service.operation)
    ? 'Another operation is in progress'
    : service.desired.suspended
      ? 'Resume it first'
      : undefined
  const isInstalled = !isNotInstalled(service)
  const isSuspended = service.desired.suspended === true
  const items: (MenuItem | false)[] = [
    needsRetry(service) && { label: 'Retry', icon: 'restart', onSelect: () => open({ do: 'retry' }) },
    isInstalled && { label: 'Restart', icon: 'restart', disabled: busy, onSelect: () => open({ do: 'restart' }) },
    isInstalled &&
      !isSuspended && { label: 'Suspend', icon: 'pause', disabled: busy, onSelect: () => open({ do: 'suspend' }) },
    service.scaling.length > 0 && {
      label: 'Scale',
      icon: 'scale',
      onSelect: () => void navigate({ to: '/o/$org/services/$id/settings/plan', params }),
    },
    volumes?.state === 'on' && {
      label: 'Back up or restore',
      icon: 'shield',
      onSelect: () => void navigate({ to: '/o/$org/services/$id/backups', params }),
    },
    backups?.state === 'off' &&
      volumes?.state !== 'on' && {
        label: 'Turn on backups',
        disabled: forMembers,
        icon: 'shield',
        onSelect: () =>
          void navigate({
            to: '/o/$org/services/$id/backups',
            params,
            search: volumes?.state === 'unsupported' && !volumes.is_continuous ? { do: 'backups' } : {},
          }),
      },
    ...procedures.map(({ name, title }): MenuItem | false =>
      name === 'restore' && backups?.restore
        ? {
            label: 'Restore',
            disabled: forMembers,
            icon: 'play',
            onSelect: () => void navigate({ to: '/o/$org/services/$id/backups', params }),
          }
        : isInstalled && { label: title, icon: 'play', disabled: busy, onSelect: () => open({ run: name }) },
    ),
    isInstalled &&
      !limit && {
        label: 'Move to another cluster',
        icon: 'cluster',
        disabled: forMembers,
        onSelect: () => open({ do: 'move' }),
      },
    service.update !== null && {
      label: `Upgrade to ${service.update.version}`,
      disabled: forMembers,
      icon: 'up',
      onSelect: () =>
        void navigate({ to: '/o/$org/services/$id/settings/configuration', params, search: { do: 'change' } }),
    },
    (revisions ?? []).some((one) => one.can_roll_back) && {
      label: 'Roll back',
      disabled: forMembers,
      icon: 'back',
      onSelect: () => void navigate({ to: historyPage(service), params }),
    },
    isInstalled &&
      !service.is_job && { label: 'Probe', icon: 'check', disabled: busy, onSelect: () => open({ do: 'probe' }) },
    isInstalled && { label: 'Run chart tests', icon: 'check', disabled: busy, onSelect: () => open({ do: 'test' }) },
    { label: 'Mute alerts', icon: 'bell', onSelect: () => open({ do: 'mute' }) },
  ]
  const shown = items.flatMap((item): MenuItem[] => (item ? [{ ...item, disabled: refused ?? item.disabled }] : []))
  if (hasOwnPages(service))
    shown.push({
      label: 'View activity',
      icon: 'clock',
      onSelect: () => void navigate({ to: '/o/$org/services/$id/activity', params }),
    })
  return (
    <Menu label="Actions" items={shown}>
      <Button>
        Actions <Icon name="down" />
      </Button>
    </Menu>
  )
}

export function ServiceActions({
  service,
  org,
  canConnect,
}: {
  service: Service
  org: string
  canConnect: boolean
}): ReactElement | null {
  const { data: pages } = useQuery({ ...pagesQuery(service.id), enabled: service.state === 'present' })
  const tab = useLocation({ select: (location) => location.pathname.split(service.id)[1] ?? '' })
  const mayOperate = useMayOperate()
  const mayChange = useMayChange()
  const { open } = useDialog()
  if (service.restorable_until) return mayChange ? <RestoreButton noun="services" subject={service} org={org} /> : null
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
  if (service.desired.suspended) {
    return (
      <>
        {mayOperate && (
          <Button variant="main" onClick={() => open({ do: 'resume' })}>
            <Icon name="play" />
            Resume
          </Button>
        )}
        <ActionsMenu service={service} org={org} />
      </>
    )
  }
  const opens = Boolean(pages?.results.length && !pages.refusal)
  return (
    <>
      {pages && <OpenButton pages={pages} />}
      {canConnect && !opens && !tab.startsWith('/connect') && (
        <ButtonLink
          variant={/^\/(settings|backups)/.test(tab) ? 'plain' : 'main'}
          to="/o/$org/services/$id/connect"
          params={{ org, id: service.id }}
        >
          <Icon name="link" />
          Connect
        </ButtonLink>
      )}
      {service.state === 'present' && tab !== '/console' && (
        <ButtonLink to="/o/$org/services/$id/console" params={{ org, id: service.id }}>
          <Icon name="terminal" />
          Console
        </ButtonLink>
      )}
      <ActionsMenu service={service} org={org} />
    </>
  )
}
