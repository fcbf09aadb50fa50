/** /o/<org>/usage: the organization's usage; /p/<provider>/usage: usage and prices of the provider's packages. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { orgRoute, providerRoute } from '../../lib/parent-routes'

const month = (search: Record<string, unknown>): { month?: string } =>
  typeof search.month === 'string' ? { month: search.month } : {}

const usageRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/usage',
  validateSearch: month,
  component: lazyRouteComponent(() => import('./usage-page'), 'UsagePage'),
})

const providerUsageRoute = createRoute({
  getParentRoute: () => providerRoute,
  path: '/usage',
  validateSearch: month,
  component: lazyRouteComponent(() => import('./provider-usage-page'), 'ProviderUsagePage'),
})

export const usageRoutes = [usageRoute] as const
export const providerUsageRoutes = [providerUsageRoute] as const
