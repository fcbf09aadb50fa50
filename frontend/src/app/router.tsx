/** The router: maps URLs to pages and wraps authenticated pages in the shell. */
import type { QueryClient } from '@tanstack/react-query'
import { createRouter, type RouterHistory } from '@tanstack/react-router'
import { accountRoute, appRoute, rootRoute, settingsRoute } from '../lib/parent-routes'
import { NotFound, PageCrash } from './fallbacks'
import { Root } from './root'
import { routeTree } from './routes'
import { AccountSettings, OrganizationSettings } from './settings-pages'
import { Shell } from './shell'

rootRoute.update({ component: Root })
appRoute.update({ component: Shell })
settingsRoute.update({ component: OrganizationSettings })
accountRoute.update({ component: AccountSettings })

export function buildRouter(queryClient: QueryClient, history?: RouterHistory) {
  return createRouter({
    routeTree,
    history,
    context: { queryClient },
    defaultPreload: 'intent',
    defaultPreloadStaleTime: 0,
    scrollRestoration: true,
    defaultErrorComponent: PageCrash,
    defaultNotFoundComponent: NotFound,
  })
}

/** Redirects a signed-out user to the sign-in page, and back afterwards. */
export function askToSignIn(router: ReturnType<typeof buildRouter>, queryClient: QueryClient): void {
  const { pathname, href } = router.state.location
  if (pathname === '/sign-in') return
  queryClient.clear()
  void router.navigate({ to: '/sign-in', search: { next: href }, replace: true })
}

declare module '@tanstack/react-router' {
  interface Register {
    router: ReturnType<typeof buildRouter>
  }
}
