/** The items of the shell's menus: the context switcher and the user's own. */
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import type { MenuItem } from '../components/menu'
import { clearToasts } from '../components/toasts'
import { useSignOut } from '../features/auth/api/sign-out'
import { count } from '../lib/format'
import { PORTAL } from '../lib/packages'
import { providersQuery } from '../lib/providers'
import { useMe, useOrg, useRole } from '../lib/session'
import { useContexts } from './use-contexts'

const groups = { Organization: 'Organizations', Provider: 'Providers', Portal: 'Portal' }
const icons = { Organization: 'home', Provider: 'box', Portal: 'shield' } as const

export function useSwitcherItems(): MenuItem[] {
  const { all, current } = useContexts()
  const { invitations } = useMe()
  const org = useOrg()
  const isOwner = useRole() === 'owner'
  const providers = useQuery(providersQuery).data
  const mayPublish =
    isOwner && providers?.every((each) => each.organization !== org || each.slug === PORTAL || each.is_sample)
  const ofKind = (kind: keyof typeof groups): MenuItem[] =>
    all
      .filter((context) => context.kind === kind)
      .map(({ id, name, places }) => ({
        group: groups[kind],
        label: name,
        icon: icons[kind],
        selected: id === current?.id,
        link: places[0]?.link,
      }))
  const publish: MenuItem = {
    group: groups.Provider,
    label: 'Publish packages',
    icon: 'plus',
    link: { to: '/o/$org/publish', params: { org } },
  }
  return [
    ...ofKind('Organization'),
    {
      group: groups.Organization,
      label: `All organizations${invitations ? ` (${count(invitations, 'invitation')})` : ''}`,
      icon: 'user',
      link: { to: '/organizations' },
    },
    ...ofKind('Provider'),
    ...(mayPublish ? [publish] : []),
    ...ofKind('Portal'),
  ]
}

export function useUserItems(): MenuItem[] {
  const navigate = useNavigate()
  const queryClient = useQueryClient()
  const signOut = useSignOut()
  const onSettled = () => {
    queryClient.clear()
    clearToasts()
    void navigate({ to: '/sign-in' })
  }
  return [
    { label: 'Account', icon: 'user', link: { to: '/account' } },
    { label: 'API tokens', icon: 'key', link: { to: '/account/tokens' } },
    { label: 'Sign out', icon: 'out', onSelect: () => signOut.mutate(undefined, { onSettled }) },
  ]
}
