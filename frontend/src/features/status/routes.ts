/** /admin/status, for portal administrators. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { appRoute } from '../../lib/parent-routes'

export const statusRoute = createRoute({
  getParentRoute: () => appRoute,
  path: '/admin/status',
  component: lazyRouteComponent(() => import('./status-page'), 'StatusPage'),
})
