/** The contexts of the app and their pages; the side bar, the bottom bar and the command palette list these. */

import type { LinkProps } from '@tanstack/react-router'
import type { IconName } from '../components/icon'
import { type Limit, worksWithLimit } from '../lib/limit'

export type Target = Pick<LinkProps, 'to' | 'params' | 'search'>

export interface Place {
  label: string
  icon: IconName
  link: Target
  /** Other words that find it in the command palette. */
  names?: string[]
  /** The first page of its context: pages below its URL do not mark it as current. */
  isFirst?: boolean
  /** Matches the paths outside its own URL that belong to it. */
  owns?: RegExp
}

/** An organization, a provider, or the administration of the portal. */
export interface Context {
  kind: 'Organization' | 'Provider' | 'Portal'
  id: string
  name: string
  places: Place[]
  /** The places at the foot of the side bar. */
  foot: Place[]
  /** The labels of the places in the bottom bar of a phone; the others are under More. */
  onPhone: string[]
}

export function organizationContext(org: string, name: string): Context {
  const params = { org }
  return {
    kind: 'Organization',
    id: `o/${org}`,
    name,
    places: [
      { label: 'Home', icon: 'home', link: { to: '/o/$org', params }, isFirst: true },
      { label: 'Projects', icon: 'project', link: { to: '/o/$org/projects', params }, names: ['environments'] },
      {
        label: 'Services',
        icon: 'services',
        link: { to: '/o/$org/services', params },
        owns: /^\/o\/[^/]+\/(stacks|volumes)/,
      },
      {
        label: 'Catalogue',
        icon: 'catalogue',
        link: { to: '/o/$org/catalogue', params },
        names: ['packages', 'catalog'],
      },
      { label: 'Clusters', icon: 'cluster', link: { to: '/o/$org/clusters', params } },
      {
        label: 'Inbox',
        icon: 'bell',
        link: { to: '/o/$org/inbox', params },
        names: ['alerts', 'approvals', 'sign-offs', 'incidents', 'mute', 'acknowledge'],
      },
      { label: 'Backups', icon: 'shield', link: { to: '/o/$org/backups', params } },
      {
        label: 'Activity',
        icon: 'clock',
        link: { to: '/o/$org/activity', params },
        names: ['audit'],
        owns: /^\/o\/[^/]+\/operations/,
      },
    ],
    foot: [
      {
        label: 'Usage',
        icon: 'meter',
        link: { to: '/o/$org/usage', params },
        names: ['cost', 'price', 'bill', 'statement', 'metering', 'hours'],
      },
      { label: 'Settings', icon: 'settings', link: { to: '/o/$org/settings', params } },
    ],
    onPhone: ['Home', 'Services', 'Inbox'],
  }
}

/** Where a limited member lands: their environment, or their services if no environment has that place any more. */
export function limitedHome(org: string, limit: Limit): Target {
  const [project, environment] = limit.environment?.split('/') ?? []
  return project && environment
    ? { to: '/o/$org/projects/$project/$environment', params: { org, project, environment } }
    : { to: '/o/$org/services', params: { org } }
}

/** An organization as a member sees it who is limited to one environment. */
export function limitedContext(org: string, name: string, limit: Limit): Context {
  const whole = organizationContext(org, name)
  const params = { org }
  const own: Place[] = limit.environment
    ? [{ label: limit.environment, icon: 'project', link: limitedHome(org, limit) }]
    : []
  const places: Place[] = [
    ...own,
    ...whole.places.filter(({ link }) => worksWithLimit(link.to)),
    { label: 'Operations', icon: 'clock', link: { to: '/o/$org/activity/operations', params } },
    { label: 'Your requests', icon: 'bell', link: { to: '/o/$org/inbox/approvals', params } },
  ]
  return { ...whole, places, foot: [], onPhone: places.slice(0, 2).map(({ label }) => label) }
}

export function providerContext(provider: string, name: string): Context {
  const params = { provider }
  return {
    kind: 'Provider',
    id: `p/${provider}`,
    name,
    places: [
      { label: 'Overview', icon: 'home', link: { to: '/p/$provider', params }, isFirst: true },
      { label: 'Packages', icon: 'box', link: { to: '/p/$provider/packages', params } },
      {
        label: 'Customers',
        icon: 'services',
        link: { to: '/p/$provider/customers', params },
        names: ['installs', 'statements'],
      },
      { label: 'Rollouts', icon: 'up', link: { to: '/p/$provider/rollouts', params } },
      { label: 'Support', icon: 'user', link: { to: '/p/$provider/support', params } },
    ],
    foot: [
      { label: 'Usage', icon: 'meter', link: { to: '/p/$provider/usage', params }, names: ['prices'] },
      { label: 'Settings', icon: 'settings', link: { to: '/p/$provider/settings', params } },
    ],
    onPhone: ['Overview', 'Packages', 'Rollouts', 'Support'],
  }
}

export const administrationContext: Context = {
  kind: 'Portal',
  id: 'admin',
  name: 'Administration',
  places: [
    { label: 'Overview', icon: 'home', link: { to: '/admin/status' }, names: ['portal status'] },
    { label: 'People', icon: 'user', link: { to: '/admin/people' }, names: ['disable', 'reset password'] },
    { label: 'Organizations', icon: 'services', link: { to: '/admin/organizations' } },
    { label: 'Providers', icon: 'box', link: { to: '/admin/providers' }, names: ['publishers', 'listing requests'] },
    { label: 'Repositories', icon: 'catalogue', link: { to: '/admin/repositories' } },
    {
      label: 'Sign-in and mail',
      icon: 'key',
      link: { to: '/admin/sign-in' },
      names: ['sso', 'single sign-on', 'smtp', 'sign-up', 'registration'],
      owns: /^\/admin\/(mail|sign-up)/,
    },
  ],
  foot: [{ label: 'Audit trail', icon: 'clock', link: { to: '/admin/audit' }, names: ['sign-ins'] }],
  onPhone: ['Overview', 'People', 'Providers'],
}

export function settingsSections(org: string): Place[] {
  const params = { org }
  return [
    {
      label: 'General',
      icon: 'settings',
      link: { to: '/o/$org/settings', params },
      names: ['rename', 'consoles', 'pause'],
    },
    { label: 'Members', icon: 'user', link: { to: '/o/$org/settings/members', params }, names: ['people', 'invite'] },
    { label: 'Teams', icon: 'user', link: { to: '/o/$org/settings/teams', params }, names: ['groups'] },
    {
      label: 'Authentication',
      icon: 'shield',
      link: { to: '/o/$org/settings/authentication', params },
      names: ['sso', 'single sign-on', 'second factor'],
    },
    {
      label: 'Service accounts',
      icon: 'key',
      link: { to: '/o/$org/settings/service-accounts', params },
      names: ['ci', 'machines', 'scopes'],
    },
    {
      label: 'Quotas',
      icon: 'meter',
      link: { to: '/o/$org/settings/quotas', params },
      names: ['shared clusters', 'guests', 'offers'],
    },
    {
      label: 'Backup storage',
      icon: 'shield',
      link: { to: '/o/$org/settings/backup-storage', params },
      names: ['s3', 'bucket', 'recovery key'],
    },
    {
      label: 'Notification channels',
      icon: 'bell',
      link: { to: '/o/$org/settings/channels', params },
      names: ['alert channels', 'slack', 'webhook', 'email'],
    },
    {
      label: 'Repositories and registries',
      icon: 'box',
      link: { to: '/o/$org/settings/repositories', params },
      names: ['helm', 'oci', 'charts', 'builds', 'images', 'shared packages'],
    },
  ]
}

export const accountSections: Place[] = [
  { label: 'Profile', icon: 'user', link: { to: '/account' }, names: ['account', 'time zone'] },
  { label: 'Security', icon: 'shield', link: { to: '/account/security' }, names: ['password', 'passkey', '2fa'] },
  { label: 'Tokens', icon: 'key', link: { to: '/account/tokens' }, names: ['api token'] },
  { label: 'Appearance', icon: 'theme', link: { to: '/account/appearance' } },
]
