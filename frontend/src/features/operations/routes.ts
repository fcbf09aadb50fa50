/** /o/<org>/operations/<id>: one operation. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { orgRoute } from '../../lib/parent-routes'

export const operationRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/operations/$id',
  component: lazyRouteComponent(() => import('./operation-page'), 'OperationPage'),
})

export const operationRoutes = [operationRoute] as const
