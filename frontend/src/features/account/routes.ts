/** The sections of /account, the general settings and members of an organization, and /organizations. */
import { createRoute, lazyRouteComponent, redirect } from '@tanstack/react-router'
import { accountRoute, appRoute, settingsRoute } from '../../lib/parent-routes'

export const accountRoutes = [
  createRoute({
    getParentRoute: () => accountRoute,
    path: '/',
    component: lazyRouteComponent(() => import('./components/profile-card'), 'ProfileCard'),
  }),
  createRoute({
    getParentRoute: () => accountRoute,
    path: '/tokens',
    component: lazyRouteComponent(() => import('./components/tokens-card'), 'TokensCard'),
  }),
  createRoute({
    getParentRoute: () => accountRoute,
    path: '/appearance',
    component: lazyRouteComponent(() => import('./components/appearance-card'), 'AppearanceCard'),
  }),
] as const

export const organizationSettingsRoutes = [
  createRoute({
    getParentRoute: () => settingsRoute,
    path: '/',
    component: lazyRouteComponent(() => import('./general-page'), 'GeneralPage'),
  }),
  createRoute({
    getParentRoute: () => settingsRoute,
    path: '/members',
    component: lazyRouteComponent(() => import('./people-page'), 'PeoplePage'),
  }),
  createRoute({
    getParentRoute: () => settingsRoute,
    path: '/teams',
    component: lazyRouteComponent(() => import('./teams-page'), 'TeamsPage'),
  }),
] as const

const organizationsRoute = createRoute({
  getParentRoute: () => appRoute,
  path: '/organizations',
  component: lazyRouteComponent(() => import('./organizations-page'), 'OrganizationsPage'),
})

/** Where a signed-in person answers invitations without their links. */
const invitationsRoute = createRoute({
  getParentRoute: () => appRoute,
  path: '/invitations',
  beforeLoad: () => {
    throw redirect({ to: '/organizations' })
  },
})

export const organizationsRoutes = [organizationsRoute, invitationsRoute] as const
