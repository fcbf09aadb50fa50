/** /o/<org>/activity with its view of operations, and /admin/audit. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { appRoute, orgRoute } from '../../lib/parent-routes'
import { readActivityFilters } from './rules/filters'

export const activityRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/activity',
  validateSearch: readActivityFilters,
  component: lazyRouteComponent(() => import('./activity-page'), 'ActivityPage'),
})

export const portalAuditRoute = createRoute({
  getParentRoute: () => appRoute,
  path: '/admin/audit',
  validateSearch: readActivityFilters,
  component: lazyRouteComponent(() => import('./portal-audit-page'), 'PortalAuditPage'),
})

const word = (value: unknown): string | undefined => (typeof value === 'string' && value !== '' ? value : undefined)

const operationsRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/activity/operations',
  validateSearch: (search: Record<string, unknown>): { state?: string; kind?: string; cluster?: string } => ({
    state: word(search.state),
    kind: word(search.kind),
    cluster: word(search.cluster),
  }),
  component: lazyRouteComponent(() => import('./operations-page'), 'OperationsPage'),
})

export const activityRoutes = [activityRoute, operationsRoute] as const
