/** /o/<org>/repositories: the sources of third-party packages. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { orgRoute } from '../../lib/parent-routes'

const repositoriesRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/repositories',
  component: lazyRouteComponent(() => import('./repositories-page'), 'RepositoriesPage'),
})

export const repositoryRoutes = [repositoriesRoute] as const
