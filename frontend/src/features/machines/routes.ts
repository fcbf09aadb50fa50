/** The service accounts of an organization, and the page that approves `anywhere login`. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { appRoute, settingsRoute } from '../../lib/parent-routes'

export const serviceAccountsRoute = createRoute({
  getParentRoute: () => settingsRoute,
  path: '/service-accounts',
  component: lazyRouteComponent(() => import('./service-accounts-page'), 'ServiceAccountsPage'),
})

export const deviceRoute = createRoute({
  getParentRoute: () => appRoute,
  path: '/device',
  component: lazyRouteComponent(() => import('./device-page'), 'DevicePage'),
})
