/** /o/<org>/services and the pages of one service. */
import { createRoute, lazyRouteComponent, redirect } from '@tanstack/react-router'
import { orgRoute } from '../../lib/parent-routes'
import { readServiceFilters } from '../../lib/service-filters'
import { readTimeSpan } from '../../lib/time-span'
import { readConsoleTarget } from './console/rules/target'
import { readLogView } from './logs/rules/view'
import { readTimelineView } from './timeline/rules/view'

export const servicesRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/services',
  validateSearch: readServiceFilters,
  component: lazyRouteComponent(() => import('./services-page'), 'ServicesPage'),
})

/** The dialogs that a link to a service can open directly. */
const dialogs = ['uninstall', 'change', 'retry', 'restart', 'mute', 'label', 'export', 'share'] as const
type DialogName = (typeof dialogs)[number]

export const serviceRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/services/$id',
  validateSearch: (search: Record<string, unknown>): { do?: DialogName; run?: string } => ({
    ...(dialogs.some((each) => each === search.do) ? { do: search.do as DialogName } : {}),
    ...(typeof search.run === 'string' && search.run !== '' ? { run: search.run } : {}),
  }),
  component: lazyRouteComponent(() => import('./service-layout'), 'ServiceLayout'),
})
const overviewRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/',
  component: lazyRouteComponent(() => import('./overview-page'), 'OverviewPage'),
})
const connectRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/connect',
  component: lazyRouteComponent(() => import('./connect-page'), 'ConnectPage'),
})
const logsRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/logs',
  validateSearch: readLogView,
  component: lazyRouteComponent(() => import('./logs/logs-page'), 'LogsPage'),
})
const consoleRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/console',
  validateSearch: readConsoleTarget,
  component: lazyRouteComponent(() => import('./console/console-page'), 'ConsolePage'),
})
const metricsRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/metrics',
  validateSearch: readTimeSpan,
  component: lazyRouteComponent(() => import('./metrics/metrics-page'), 'MetricsPage'),
})
const timelineRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/timeline',
  validateSearch: readTimelineView,
  component: lazyRouteComponent(() => import('./timeline/timeline-page'), 'TimelinePage'),
})
/** Redirects links to a service's events to its timeline. */
const eventsRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/events',
  beforeLoad: ({ params }) => {
    throw redirect({ to: '/o/$org/services/$id/timeline', params, replace: true })
  },
})
const valuesRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/values',
  component: lazyRouteComponent(() => import('./values-page'), 'ValuesPage'),
})
const historyRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/history',
  component: lazyRouteComponent(() => import('./history-page'), 'HistoryPage'),
})

export const serviceRoutes = [
  servicesRoute,
  serviceRoute.addChildren([
    overviewRoute,
    connectRoute,
    logsRoute,
    consoleRoute,
    metricsRoute,
    timelineRoute,
    eventsRoute,
    valuesRoute,
    historyRoute,
  ]),
] as const
