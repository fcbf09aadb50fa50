/** /o/<org>/alerts and /o/<org>/settings/channels. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { orgRoute, settingsRoute } from '../../lib/parent-routes'
import { readAlertFilters } from './rules/filters'

export const alertsRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/alerts',
  validateSearch: readAlertFilters,
  component: lazyRouteComponent(() => import('./alerts-page'), 'AlertsPage'),
})

export const channelsRoute = createRoute({
  getParentRoute: () => settingsRoute,
  path: '/channels',
  validateSearch: (search: Record<string, unknown>): { add?: true } => (search.add ? { add: true } : {}),
  component: lazyRouteComponent(() => import('./channels-page'), 'ChannelsPage'),
})
