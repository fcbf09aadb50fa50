/** /o/<org>/settings/repositories: the sources of third-party packages. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { settingsRoute } from '../../lib/parent-routes'

export const repositoriesRoute = createRoute({
  getParentRoute: () => settingsRoute,
  path: '/repositories',
  validateSearch: (search: Record<string, unknown>): { add?: true } => (search.add ? { add: true } : {}),
  component: lazyRouteComponent(() => import('./repositories-page'), 'RepositoriesPage'),
})
