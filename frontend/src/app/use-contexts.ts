/** The contexts that the user can switch to, and the one that the URL is in. */
import { useQuery } from '@tanstack/react-query'
import { useLocation, useParams } from '@tanstack/react-router'
import { providersQuery } from '../lib/providers'
import { useMe, useOrg } from '../lib/session'
import { administrationContext, type Context, limitedContext, organizationContext, providerContext } from './places'

/** `current` is undefined for a user who is in no organization. */
export function useContexts(): { all: Context[]; current: Context | undefined } {
  const me = useMe()
  const org = useOrg()
  const { provider } = useParams({ strict: false })
  const isAdministration = useLocation({ select: ({ pathname }) => pathname.startsWith('/admin') })
  const providers = useQuery(providersQuery).data ?? []
  const all = [
    ...me.organizations.map(({ slug, name, limit }) =>
      limit ? limitedContext(slug, name, limit) : organizationContext(slug, name),
    ),
    ...providers.map(({ slug, name }) => providerContext(slug, name)),
    ...(me.is_staff ? [administrationContext] : []),
  ]
  if (isAdministration && me.is_staff) return { all, current: administrationContext }
  if (!provider && !org) return { all, current: undefined }
  const unnamed = provider ? providerContext(provider, provider) : organizationContext(org, org)
  return { all, current: all.find(({ id }) => id === unnamed.id) ?? unnamed }
}
