/** The New button: everything that can be created in an organization. */

import type { ReactElement } from 'react'
import { Icon } from '../components/icon'
import { Menu, type MenuItem } from '../components/menu'
import { useLimit, worksWithLimit } from '../lib/limit'
import { useMayChange, useOrg, useRole } from '../lib/session'

export function useNewItems(): MenuItem[] {
  const params = { org: useOrg() }
  const forMembers = useMayChange() ? undefined : 'Owners and members can do this'
  const forOwners = useRole() === 'owner' ? undefined : 'Owners can do this'
  const limit = useLimit()
  const items: MenuItem[] = [
    {
      group: 'Service',
      label: 'From the catalogue',
      icon: 'catalogue',
      disabled: forMembers,
      link: { to: '/o/$org/catalogue', params },
    },
    {
      group: 'Service',
      label: 'From git',
      icon: 'link',
      disabled: forMembers,
      link: {
        to: '/o/$org/catalogue/$package/install',
        params: { ...params, package: 'webapp' },
        search: { source: 'git' },
      },
    },
    {
      group: 'Service',
      label: 'From an image',
      icon: 'box',
      disabled: forMembers,
      link: {
        to: '/o/$org/catalogue/$package/install',
        params: { ...params, package: 'webapp' },
        search: { source: 'image' },
      },
    },
    {
      group: 'Service',
      label: 'An existing database',
      icon: 'down-load',
      disabled: forMembers,
      link: { to: '/o/$org/import', params },
    },
    {
      group: 'Service',
      label: 'From a backup',
      icon: 'shield',
      disabled: forMembers,
      link: { to: '/o/$org/backups', params, search: { restore: true } },
    },
    {
      group: 'Service',
      label: 'From a Helm release',
      icon: 'down-load',
      disabled: forMembers,
      link: { to: '/o/$org/adopt', params },
    },
    {
      label: 'Project',
      icon: 'project',
      disabled: forMembers,
      link: { to: '/o/$org/projects', params, search: { add: true } },
    },
    { label: 'Cluster', icon: 'cluster', disabled: forMembers, link: { to: '/o/$org/clusters/new', params } },
    {
      label: 'Notification channel',
      icon: 'bell',
      disabled: forOwners,
      link: { to: '/o/$org/settings/channels', params, search: { add: true } },
    },
    {
      label: 'Repository',
      icon: 'box',
      disabled: forOwners,
      link: { to: '/o/$org/settings/repositories', params, search: { add: true } },
    },
  ]
  return items.filter(({ link }) => !limit || worksWithLimit(link?.to))
}

export function NewMenu({ className }: { className?: string }): ReactElement {
  return (
    <Menu label="New" items={useNewItems()}>
      <button type="button" className={className}>
        <Icon name="plus" />
        New
      </button>
    </Menu>
  )
}
