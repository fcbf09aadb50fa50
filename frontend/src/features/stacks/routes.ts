/** /o/<org>/stacks and one stack: several services that were installed as one. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { orgRoute } from '../../lib/parent-routes'

export const stackRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/stacks/$id',
  validateSearch: (search: Record<string, unknown>): { do?: 'uninstall' | 'change' } =>
    search.do === 'uninstall' || search.do === 'change' ? { do: search.do } : {},
  component: lazyRouteComponent(() => import('./stack-page'), 'StackPage'),
})

const stacksRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/stacks',
  component: lazyRouteComponent(() => import('./stacks-page'), 'StacksPage'),
})

export const stackRoutes = [stacksRoute, stackRoute] as const
