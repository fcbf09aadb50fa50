/** /o/<org>/account (profile, tokens), /o/<org>/people, and /organizations (the user's memberships, invitations). */
import { createRoute, lazyRouteComponent, redirect } from '@tanstack/react-router'
import { appRoute, orgRoute } from '../../lib/parent-routes'

export const accountRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/account',
  component: lazyRouteComponent(() => import('./account-page'), 'AccountPage'),
})

export const peopleRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/people',
  component: lazyRouteComponent(() => import('./people-page'), 'PeoplePage'),
})

export const accountRoutes = [accountRoute, peopleRoute] as const

const organizationsRoute = createRoute({
  getParentRoute: () => appRoute,
  path: '/organizations',
  component: lazyRouteComponent(() => import('./organizations-page'), 'OrganizationsPage'),
})

/** The link that is sent to an invited person. */
const invitationsRoute = createRoute({
  getParentRoute: () => appRoute,
  path: '/invitations',
  beforeLoad: () => {
    throw redirect({ to: '/organizations' })
  },
})

export const organizationsRoutes = [organizationsRoute, invitationsRoute] as const
