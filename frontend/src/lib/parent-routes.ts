/** The parent routes of all features; src/app wraps `appRoute` in the shell. */

import type { QueryClient } from '@tanstack/react-query'
import { createRootRouteWithContext, createRoute, redirect } from '@tanstack/react-router'
import { movedTo } from './moved-pages'
import { sessionQuery } from './session'

export interface RouterContext {
  queryClient: QueryClient
}

export const rootRoute = createRootRouteWithContext<RouterContext>()({
  beforeLoad: ({ location: { pathname, searchStr, hash } }) => {
    const path = movedTo(pathname)
    if (path) throw redirect({ href: `${path}${searchStr}${hash && `#${hash}`}`, replace: true })
  },
})

/** The routes that require sign-in; other users are redirected to /sign-in and back. */
export const appRoute = createRoute({
  getParentRoute: () => rootRoute,
  id: 'app',
  beforeLoad: async ({ context, location }) => {
    const session = await context.queryClient.ensureQueryData(sessionQuery)
    if (!session.user) throw redirect({ to: '/sign-in', search: { next: location.href } })
    return { user: session.user }
  },
})

/** /o/<org>: the organization's slug is the param `org`. */
export const orgRoute = createRoute({ getParentRoute: () => appRoute, path: '/o/$org' })

/** /o/<org>/settings: features add their sections below it. */
export const settingsRoute = createRoute({ getParentRoute: () => orgRoute, path: '/settings' })

/** /account: the settings of the user. */
export const accountRoute = createRoute({ getParentRoute: () => appRoute, path: '/account' })

/** /p/<provider>: the provider's slug is the param `provider`. */
export const providerRoute = createRoute({ getParentRoute: () => appRoute, path: '/p/$provider' })
