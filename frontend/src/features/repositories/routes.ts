/** /o/<org>/settings/repositories and /admin/repositories: the sources of third-party packages. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { appRoute, settingsRoute } from '../../lib/parent-routes'

export const portalRepositoriesRoute = createRoute({
  getParentRoute: () => appRoute,
  path: '/admin/repositories',
  component: lazyRouteComponent(() => import('./portal-page'), 'PortalRepositoriesPage'),
})

export const repositoriesRoute = createRoute({
  getParentRoute: () => settingsRoute,
  path: '/repositories',
  validateSearch: (search: Record<string, unknown>): { add?: true } => (search.add ? { add: true } : {}),
  component: lazyRouteComponent(() => import('./repositories-page'), 'RepositoriesPage'),
})
