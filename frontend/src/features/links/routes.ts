/** The pages that one-time links open. They need no sign-in; the secret is the URL's fragment. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { rootRoute } from '../../lib/parent-routes'
import { ownPath } from '../../lib/visitors'

export const linkRoutes = [
  createRoute({
    getParentRoute: () => rootRoute,
    path: '/invitation',
    component: lazyRouteComponent(() => import('./invitation-page'), 'InvitationPage'),
  }),
  createRoute({
    getParentRoute: () => rootRoute,
    path: '/reset-password',
    component: lazyRouteComponent(() => import('./reset-password-page'), 'ResetPasswordPage'),
  }),
  createRoute({
    getParentRoute: () => rootRoute,
    path: '/sign-up',
    validateSearch: ({ next }: Record<string, unknown>): { next?: string } => ({ next: ownPath(next) }),
    component: lazyRouteComponent(() => import('./sign-up-page'), 'SignUpPage'),
  }),
] as const
