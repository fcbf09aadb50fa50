/** /o/<org>/catalogue/<package>/install: the install form. */
import { createRoute, defaultStringifySearch, lazyRouteComponent, redirect } from '@tanstack/react-router'
import { type Destination, destinationKeys } from '../../lib/destination'
import { orgRoute, rootRoute } from '../../lib/parent-routes'
import { defaultOrg, sessionQuery } from '../../lib/session'
import { type Launch, launchKeys, readLaunch } from './rules/launch'

export interface InstallSearch extends Launch, Destination {
  plan?: string
  version?: string
  name?: string
  namespace?: string
  /** The uninstalled service or stack to reinstall; its values are reused. */
  from?: string
  /** For a package that runs the user's code: git or image. */
  source?: string
}

const keys = ['plan', 'version', ...destinationKeys, 'name', 'namespace', 'from', 'source', ...launchKeys] as const

export const installRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/catalogue/$package/install',
  validateSearch: (search: Record<string, unknown>): InstallSearch =>
    Object.fromEntries(
      keys.flatMap((key) => (typeof search[key] === 'string' && search[key] !== '' ? [[key, search[key]]] : [])),
    ),
  component: lazyRouteComponent(() => import('./install-page'), 'InstallPage'),
})

// Read before the router rewrites the URL.
const firstQuery = window.location.search

/** A link for anybody's notebooks. It only fills in the install form, in the visitor's own organization. */
export const launchRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: '/launch',
  beforeLoad: async ({ context, location }) => {
    const search = readLaunch(location.search, firstQuery)
    const { user } = await context.queryClient.ensureQueryData(sessionQuery)
    if (!user) throw redirect({ to: '/sign-in', search: { next: `/launch${defaultStringifySearch(search)}` } })
    const org = defaultOrg(user)
    if (!org) throw redirect({ to: '/' })
    throw redirect({ to: '/o/$org/catalogue/$package/install', params: { org, package: 'jupyter' }, search })
  },
})

export const installRoutes = [installRoute] as const
