/** The people, organizations, sign-up and mail server of the portal, for its administrators. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { appRoute } from '../../lib/parent-routes'

const validateSearch = ({ q }: Record<string, unknown>): { q?: string } => ({ q: q ? String(q) : undefined })

export const administrationRoutes = [
  createRoute({
    getParentRoute: () => appRoute,
    path: '/admin/people',
    validateSearch,
    component: lazyRouteComponent(() => import('./people-page'), 'PortalPeoplePage'),
  }),
  createRoute({
    getParentRoute: () => appRoute,
    path: '/admin/organizations',
    validateSearch,
    component: lazyRouteComponent(() => import('./organizations-page'), 'PortalOrganizationsPage'),
  }),
  createRoute({
    getParentRoute: () => appRoute,
    path: '/admin/mail',
    component: lazyRouteComponent(() => import('./mail-page'), 'MailPage'),
  }),
  createRoute({
    getParentRoute: () => appRoute,
    path: '/admin/sign-up',
    component: lazyRouteComponent(() => import('./sign-up-page'), 'PortalSignUpPage'),
  }),
] as const
