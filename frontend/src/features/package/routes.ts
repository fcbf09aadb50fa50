/** /o/<org>/catalogue/<package>: the package details. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { orgRoute } from '../../lib/parent-routes'

export const packageRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/catalogue/$package',
  validateSearch: (search: Record<string, unknown>): { cluster?: string } =>
    typeof search.cluster === 'string' && search.cluster ? { cluster: search.cluster } : {},
  component: lazyRouteComponent(() => import('./package-page'), 'PackagePage'),
})

export const packageRoutes = [packageRoute] as const
