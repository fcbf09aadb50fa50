/** /o/<org>/inbox with its approvals, and /o/<org>/settings/channels. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { orgRoute, settingsRoute } from '../../lib/parent-routes'
import { readAlertFilters } from './rules/filters'

const alertsRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/inbox',
  validateSearch: readAlertFilters,
  component: lazyRouteComponent(() => import('./alerts-page'), 'AlertsPage'),
})

const heldRequestsRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/inbox/approvals',
  validateSearch: ({ request, all }: Record<string, unknown>): { request?: string; all?: true } => ({
    request: typeof request === 'string' && request !== '' ? request : undefined,
    all: all ? true : undefined,
  }),
  component: lazyRouteComponent(() => import('./held-requests-page'), 'HeldRequestsPage'),
})

export const inboxRoutes = [alertsRoute, heldRequestsRoute] as const

export const channelsRoute = createRoute({
  getParentRoute: () => settingsRoute,
  path: '/channels',
  validateSearch: (search: Record<string, unknown>): { add?: true } => (search.add ? { add: true } : {}),
  component: lazyRouteComponent(() => import('./channels-page'), 'ChannelsPage'),
})
