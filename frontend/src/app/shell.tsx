/** The app shell: sidebar on desktop, bottom bar on mobile, and the top bar. */
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { Link, Outlet, useNavigate } from '@tanstack/react-router'
import { lazy, type ReactElement, Suspense, useState } from 'react'
import { ConnectionLost } from '../components/connection-lost'
import { Crumbs } from '../components/crumbs'
import { Icon, type IconName, Logo } from '../components/icon'
import { Menu, type MenuItem } from '../components/menu'
import { clearToasts } from '../components/toasts'
import { useSignOut } from '../features/auth/api/sign-out'
import { overviewQuery } from '../features/home/api/overview'
import { useFillTimeZone } from '../lib/account'
import { useFollowOrganization } from '../lib/follow-organization'
import { count } from '../lib/format'
import { PORTAL } from '../lib/packages'
import { providersQuery } from '../lib/providers'
import { useMe, useOrg, useRole } from '../lib/session'
import { useColorScheme } from './color-scheme'
import { useFocusInView } from './focus-in-view'
import { paletteKey, useKeys } from './keys'

const CommandPalette = lazy(() => import('./command-palette'))
const KeyList = lazy(() => import('./key-list'))

interface Place {
  to:
    | '/o/$org'
    | '/o/$org/services'
    | '/o/$org/catalogue'
    | '/o/$org/clusters'
    | '/o/$org/alerts'
    | '/o/$org/operations'
    | '/o/$org/activity'
    | '/o/$org/people'
    | '/o/$org/usage'
  label: string
  icon: IconName
}
const places: Place[] = [
  { to: '/o/$org', label: 'Home', icon: 'home' },
  { to: '/o/$org/services', label: 'Services', icon: 'services' },
  { to: '/o/$org/catalogue', label: 'Catalogue', icon: 'catalogue' },
  { to: '/o/$org/clusters', label: 'Clusters', icon: 'cluster' },
  { to: '/o/$org/alerts', label: 'Alerts', icon: 'bell' },
  { to: '/o/$org/operations', label: 'Operations', icon: 'terminal' },
  { to: '/o/$org/activity', label: 'Activity', icon: 'clock' },
  { to: '/o/$org/usage', label: 'Usage', icon: 'meter' },
  { to: '/o/$org/people', label: 'People', icon: 'user' },
]

export const initials = (text: string): string =>
  text
    .split(/[\s@._-]+/)
    .filter(Boolean)
    .slice(0, 2)
    .map((part) => part[0]?.toUpperCase())
    .join('') || '?'

interface Counts {
  hot: number
  services: number
  alerts: { critical: number; warning: number }
}

function useCounts(org: string): Counts {
  const { data } = useQuery({ ...overviewQuery(org), enabled: org !== '' })
  return {
    hot: data?.needs_attention.length ?? 0,
    services: Object.values(data?.counts ?? {}).reduce((sum, n) => sum + n, 0),
    alerts: data?.open_alerts ?? { critical: 0, warning: 0 },
  }
}

export function Shell(): ReactElement {
  const me = useMe()
  const org = useOrg()
  const role = useRole()
  const navigate = useNavigate()
  const signOut = useSignOut()
  const counts = useCounts(org)
  const allProviders = useQuery(providersQuery).data
  const providers = (allProviders ?? []).filter((each) => each.organization === org)
  const mayPublish = allProviders !== undefined && providers.every((each) => each.slug === PORTAL) && role === 'owner'
  const { toggle } = useColorScheme()
  const [open, setOpen] = useState<'palette' | 'keys' | null>(null)
  const queryClient = useQueryClient()
  const line = useFollowOrganization(org)
  useFocusInView()
  useFillTimeZone()
  useKeys(org, { palette: () => setOpen('palette'), keys: () => setOpen('keys') })

  const orgName = me.organizations.find((each) => each.slug === org)?.name ?? 'No organization'
  const orgItems: MenuItem[] = me.organizations.map((each) => ({
    label: each.name,
    selected: each.slug === org,
    onSelect: () => void navigate({ to: '/o/$org', params: { org: each.slug } }),
  }))
  const invitations = me.invitations ? ` (${count(me.invitations, 'invitation')})` : ''
  const toOrganizations: MenuItem = {
    label: `Organizations${invitations}`,
    icon: 'user',
    onSelect: () => void navigate({ to: '/organizations' }),
  }
  const accountItems: MenuItem[] = [
    ...(me.is_staff
      ? ([
          { label: 'Approvals', icon: 'check', onSelect: () => void navigate({ to: '/approvals' }) },
          { label: 'Portal status', icon: 'shield', onSelect: () => void navigate({ to: '/status' }) },
        ] satisfies MenuItem[])
      : []),
    {
      label: 'Account and tokens',
      icon: 'key',
      onSelect: () => void navigate({ to: '/o/$org/account', params: { org } }),
    },
    { label: 'Keyboard', icon: 'terminal', onSelect: () => setOpen('keys') },
    {
      label: 'Sign out',
      icon: 'out',
      onSelect: () =>
        signOut.mutate(undefined, {
          onSettled: () => {
            queryClient.clear()
            clearToasts()
            void navigate({ to: '/sign-in' })
          },
        }),
    },
  ]
  const more: MenuItem[] = [
    { label: 'Alerts', icon: 'bell', onSelect: () => void navigate({ to: '/o/$org/alerts', params: { org } }) },
    { label: 'Activity', icon: 'clock', onSelect: () => void navigate({ to: '/o/$org/activity', params: { org } }) },
    {
      label: 'Operations',
      icon: 'terminal',
      onSelect: () => void navigate({ to: '/o/$org/operations', params: { org } }),
    },
    { label: 'Usage', icon: 'meter', onSelect: () => void navigate({ to: '/o/$org/usage', params: { org } }) },
    { label: 'People', icon: 'user', onSelect: () => void navigate({ to: '/o/$org/people', params: { org } }) },
    ...providers.map(
      (each): MenuItem => ({
        label: `Packages of ${each.name}`,
        icon: 'box',
        onSelect: () => void navigate({ to: '/p/$provider/packages', params: { provider: each.slug } }),
      }),
    ),
    ...(mayPublish
      ? [
          {
            label: 'Publish packages',
            icon: 'box' as const,
            onSelect: () => void navigate({ to: '/o/$org/publish', params: { org } }),
          },
        ]
      : []),
    ...(orgItems.length > 1 ? orgItems : []),
    toOrganizations,
    ...accountItems.filter((item) => item.label !== 'Keyboard'),
  ]

  return (
    <>
      <a className="skip" href="#main">
        Skip to content
      </a>
      <div className="shell">
        <nav className="side" aria-label="Main">
          <Link className="logo" to="/">
            <Logo />
            <span className="lbl">Anywhere</span>
          </Link>
          <Menu label="Switch organization" items={[...orgItems, toOrganizations]}>
            <button type="button" className="org" title="Switch organization">
              <span className="ava" aria-hidden="true">
                {initials(orgName)}
              </span>
              <b className="clip">{orgName}</b>
              {invitations && (
                <span className="count hot" title={`${count(me.invitations ?? 0, 'invitation')} for you`}>
                  {me.invitations}
                </span>
              )}
              <Icon name="down" />
            </button>
          </Menu>
          {org &&
            places.map(({ to, label, icon }) => (
              <Link
                key={to}
                className="nav"
                to={to}
                params={{ org }}
                title={label}
                activeOptions={{ exact: to === '/o/$org' }}
                activeProps={{ 'aria-current': 'page' }}
              >
                <Icon name={icon} />
                <span className="lbl">{label}</span>
                {label === 'Home' && counts.hot > 0 && (
                  <span className="count hot" title={`${counts.hot} need attention`}>
                    {counts.hot}
                  </span>
                )}
                {label === 'Alerts' && counts.alerts.critical + counts.alerts.warning > 0 && (
                  <span
                    className={`count${counts.alerts.critical > 0 ? ' hot' : ''}`}
                    title={`${counts.alerts.critical} critical, ${counts.alerts.warning} warning`}
                  >
                    {counts.alerts.critical + counts.alerts.warning}
                  </span>
                )}
                {label === 'Services' && counts.services > 0 && <span className="count">{counts.services}</span>}
              </Link>
            ))}
          {(providers.length > 0 || mayPublish) && <h4>Provider</h4>}
          {mayPublish && (
            <Link
              className="nav"
              to="/o/$org/publish"
              params={{ org }}
              title="Publish packages"
              activeProps={{ 'aria-current': 'page' }}
            >
              <Icon name="box" />
              <span className="lbl">Publish packages</span>
            </Link>
          )}
          {providers.map((each) => (
            <Link
              key={each.slug}
              className="nav"
              to="/p/$provider/packages"
              params={{ provider: each.slug }}
              title={`Packages of ${each.name}`}
              activeProps={{ 'aria-current': 'page' }}
            >
              <Icon name="box" />
              <span className="lbl clip">{providers.length > 1 ? `Packages of ${each.name}` : 'Packages'}</span>
            </Link>
          ))}
          <Menu label="You" items={accountItems}>
            <button type="button" className="me" aria-label={`You: ${me.name || me.email}${role ? `, ${role}` : ''}`}>
              <span className="ava" aria-hidden="true">
                {initials(me.name || me.email)}
              </span>
              <span className="lbl clip">
                {me.name || me.email}
                {role ? `, ${role}` : ''}
              </span>
            </button>
          </Menu>
        </nav>
        <header className="top">
          <Crumbs />
          <button
            type="button"
            className="find"
            aria-label="Search or run a command"
            aria-keyshortcuts="Control+K Meta+K"
            onClick={() => setOpen('palette')}
          >
            <Icon name="search" />
            <span>Search</span>
            <kbd>{paletteKey()}</kbd>
          </button>
          <button type="button" className="icon-btn" aria-label="Switch theme" onClick={toggle}>
            <Icon name="theme" />
          </button>
        </header>
        <main className="main" id="main">
          {line === 'lost' && <ConnectionLost />}
          <Outlet />
        </main>
      </div>
      <nav className="bottom" aria-label="Main, bottom bar">
        {org &&
          places.slice(0, 4).map(({ to, label, icon }) => (
            <Link
              key={to}
              to={to}
              params={{ org }}
              activeOptions={{ exact: to === '/o/$org' }}
              activeProps={{ 'aria-current': 'page' }}
            >
              <Icon name={icon} />
              {label}
            </Link>
          ))}
        <Menu label="More" items={more}>
          <button type="button">
            <Icon name="dots" />
            More
          </button>
        </Menu>
      </nav>
      <Suspense>
        {open === 'palette' && <CommandPalette org={org} onClose={() => setOpen(null)} />}
        {open === 'keys' && <KeyList onClose={() => setOpen(null)} />}
      </Suspense>
    </>
  )
}
