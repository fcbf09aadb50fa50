/** /o/<org>/catalogue/<package>: the package details. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { type Destination, destinationOf } from '../../lib/destination'
import { orgRoute } from '../../lib/parent-routes'

export const packageRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/catalogue/$package',
  validateSearch: (search: Record<string, unknown>): Destination => destinationOf(search),
  component: lazyRouteComponent(() => import('./package-page'), 'PackagePage'),
})

export const packageRoutes = [packageRoute] as const
