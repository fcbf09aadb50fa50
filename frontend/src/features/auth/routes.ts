/** /sign-in, and the sign-in settings of an organization and of the portal. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { appRoute, rootRoute, settingsRoute } from '../../lib/parent-routes'
import { ownPath } from '../../lib/visitors'

export const signInRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: '/sign-in',
  validateSearch: ({ next, failed }: Record<string, unknown>): { next?: string; failed?: true } => ({
    next: ownPath(next),
    failed: failed === true || undefined,
  }),
  component: lazyRouteComponent(() => import('./sign-in-page'), 'SignInPage'),
})

export const authRoutes = [signInRoute] as const

export const authenticationRoute = createRoute({
  getParentRoute: () => settingsRoute,
  path: '/authentication',
  component: lazyRouteComponent(() => import('./settings-pages'), 'AuthenticationPage'),
})

export const portalSignInRoute = createRoute({
  getParentRoute: () => appRoute,
  path: '/admin/sign-in',
  component: lazyRouteComponent(() => import('./settings-pages'), 'PortalSignInPage'),
})
