/** An organization's usage and statements, and a provider's usage, prices and statements. */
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

const statementRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/usage/statements/$from',
  validateSearch: month,
  component: lazyRouteComponent(() => import('./statement-page'), 'StatementPage'),
})

const customerRoute = createRoute({
  getParentRoute: () => providerRoute,
  path: '/customers/$customer',
  validateSearch: month,
  component: lazyRouteComponent(() => import('./customer-page'), 'CustomerPage'),
})

export const usageRoutes = [usageRoute, statementRoute] as const
export const providerUsageRoutes = [providerUsageRoute, customerRoute] as const
