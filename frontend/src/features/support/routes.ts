/** Below /p/<provider>: support requests and incidents, and each service that the provider manages. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { providerRoute } from '../../lib/parent-routes'
import { readTimeSpan, type TimeSpan } from '../../lib/time-span'

const supportRoute = createRoute({
  getParentRoute: () => providerRoute,
  path: '/support',
  component: lazyRouteComponent(() => import('./support-page'), 'SupportPage'),
})

const tabs = ['events', 'logs', 'metrics'] as const

const managedRoute = createRoute({
  getParentRoute: () => providerRoute,
  path: '/managed/$grant',
  validateSearch: (search: Record<string, unknown>): TimeSpan & { tab?: (typeof tabs)[number] } => ({
    ...readTimeSpan(search),
    tab: tabs.find((tab) => tab === search.tab),
  }),
  component: lazyRouteComponent(() => import('./managed-page'), 'ManagedPage'),
})

export const supportRoutes = [supportRoute, managedRoute] as const
