/** A service's settings: the list of sections, and those that are a single card. */
import { Outlet, useLocation } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { Button } from '../../../components/button'
import { ManagedNote } from '../../../components/managed-by'
import { ProblemPanel } from '../../../components/problem-panel'
import { SettingsLayout } from '../../../components/settings-layout'
import { useMayChange } from '../../../lib/session'
import { ManagementCards, SupportCard } from '../../support'
import { useDeletionProtection } from '../api/uninstall-service'
import { useDialog } from '../use-dialog'
import { useService } from '../use-service'

const sections = [
  { label: 'General', to: '/o/$org/services/$id/settings', outlasts: true },
  { label: 'Size and scaling', to: '/o/$org/services/$id/settings/plan', outlasts: false },
  { label: 'Availability', to: '/o/$org/services/$id/settings/availability', outlasts: false },
  { label: 'Updates', to: '/o/$org/services/$id/settings/updates', outlasts: false },
  { label: 'Networking', to: '/o/$org/services/$id/settings/networking', outlasts: false },
  { label: 'Advanced', to: '/o/$org/services/$id/settings/configuration', outlasts: true },
  { label: 'Support', to: '/o/$org/services/$id/settings/support', outlasts: false },
  { label: 'Danger zone', to: '/o/$org/services/$id/settings/danger-zone', outlasts: false },
] as const

/** An uninstalled service keeps only the sections that outlast it. */
export function SettingsPage(): ReactElement {
  const { service, org } = useService()
  const path = useLocation({ select: ({ pathname }) => pathname })
  const isChanging = useDialog().opened.do === 'change' && path.endsWith('/configuration')
  const isPresent = service.state === 'present'
  const section = (
    <>
      {isPresent && <ManagedNote by={service.managed_by} />}
      <Outlet />
    </>
  )
  // The form and its YAML need the whole width.
  if (useMayChange() && isPresent && isChanging) return section
  const shown = sections.filter(({ outlasts }) => isPresent || outlasts)
  const hasSection = isPresent || shown.some(({ to }) => path.endsWith(to.slice(to.lastIndexOf('/'))))
  return (
    <SettingsLayout
      label="Service settings"
      sections={shown.map(({ label, to }) => ({ label, link: { to, params: { org, id: service.id } } }))}
    >
      {hasSection ? section : <p className="dim">This section applies only to an installed service.</p>}
    </SettingsLayout>
  )
}

export function SupportPage(): ReactElement {
  const { service, org } = useService()
  return (
    <>
      <ManagementCards service={service} org={org} />
      <SupportCard service={{ id: service.id, name: service.name, provider: service.package.provider_name }} />
    </>
  )
}

export function DangerZonePage(): ReactElement {
  const { service } = useService()
  const { open } = useDialog()
  const mayChange = useMayChange()
  const protection = useDeletionProtection(service.id)
  const isProtected = service.deletion_protection === true
  return (
    <>
      <section className="card" aria-labelledby="deletion-protection">
        <header>
          <h2 id="deletion-protection">Deletion protection is {isProtected ? 'on' : 'off'}</h2>
          <Button
            small
            className="end"
            disabled={!mayChange}
            busy={protection.isPending}
            onClick={() => protection.mutate(!isProtected)}
          >
            Turn {isProtected ? 'off' : 'on'}
          </Button>
        </header>
        <p className="pad dim">While it is on, nobody can uninstall the service or its stack, or remove its cluster.</p>
        {protection.error && <ProblemPanel problem={protection.error} />}
      </section>
      <section className="card" aria-labelledby="uninstall">
        <header>
          <h2 id="uninstall">Uninstall {service.name}</h2>
          <Button
            small
            variant="danger"
            className="end"
            disabled={!mayChange || isProtected}
            onClick={() => open({ do: 'uninstall' })}
          >
            Uninstall
          </Button>
        </header>
        <p className="pad dim">
          It stops and is removed from {service.cluster.name}. You can restore it for 14 days, unless you delete its
          data at once.
          {isProtected && ' Turn deletion protection off first.'}
          {!mayChange && ' Owners and members can do this.'}
        </p>
      </section>
    </>
  )
}
