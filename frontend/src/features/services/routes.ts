/** /o/<org>/services, the pages of one service, and the backups of all. */
import { createRoute, lazyRouteComponent, type RouteComponent, redirect } from '@tanstack/react-router'
import { settingsRoute as organizationSettingsRoute, orgRoute } from '../../lib/parent-routes'
import { readServiceFilters } from '../../lib/service-filters'
import { readTimeSpan } from '../../lib/time-span'
import { readConsoleTarget } from './console/rules/target'
import { readLogView } from './logs/rules/view'
import { readTimelineView } from './timeline/rules/view'
import { readDialog } from './use-dialog'

export const servicesRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/services',
  validateSearch: readServiceFilters,
  component: lazyRouteComponent(() => import('./services-page'), 'ServicesPage'),
})

export const serviceRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/services/$id',
  validateSearch: readDialog,
  component: lazyRouteComponent(() => import('./service-layout'), 'ServiceLayout'),
})
const overviewRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/',
  beforeLoad: ({ location, params }) => {
    if (location.hash === 'scale') throw redirect({ to: '/o/$org/services/$id/settings/plan', params, replace: true })
  },
  component: lazyRouteComponent(() => import('./overview/overview-page'), 'OverviewPage'),
})
const connectRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/connect',
  component: lazyRouteComponent(() => import('./connect-page'), 'ConnectPage'),
})
const accessRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/access',
  component: lazyRouteComponent(() => import('./access/access-page'), 'AccessPage'),
})
const runsRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/runs',
  validateSearch: ({ number }): { number?: number } => ({
    number: typeof number === 'number' && Number.isSafeInteger(number) && number > 0 ? number : undefined,
  }),
  component: lazyRouteComponent(() => import('./runs/runs-page'), 'RunsPage'),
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
const deploymentsRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/deployments',
  validateSearch: ({ number }): { number?: number } => (typeof number === 'number' ? { number } : {}),
  component: lazyRouteComponent(() => import('./deployments/deployments-page'), 'DeploymentsPage'),
})
const variablesRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/variables',
  component: lazyRouteComponent(() => import('./variables/variables-page'), 'VariablesPage'),
})
const metricsRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/metrics',
  validateSearch: readTimeSpan,
  component: lazyRouteComponent(() => import('./metrics/metrics-page'), 'MetricsPage'),
})
const backupsRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/backups',
  component: lazyRouteComponent(() => import('./backups/backups-page'), 'BackupsPage'),
})
const versionsRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/versions',
  component: lazyRouteComponent(() => import('./versions/versions-page'), 'VersionsPage'),
})
const activityRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/activity',
  validateSearch: readTimelineView,
  component: lazyRouteComponent(() => import('./timeline/activity-page'), 'ActivityPage'),
})
const settingsRoute = createRoute({
  getParentRoute: () => serviceRoute,
  path: '/settings',
  component: lazyRouteComponent(() => import('./settings/settings-page'), 'SettingsPage'),
})
const section = <Path extends string>(path: Path, component: RouteComponent) =>
  createRoute({ getParentRoute: () => settingsRoute, path, component })
const smallSections = () => import('./settings/settings-page')

/** A former URL of a tab; the query is kept. */
const moved = <Path extends string>(path: Path, to: string) =>
  createRoute({
    getParentRoute: () => serviceRoute,
    path,
    beforeLoad: ({ location: { pathname, searchStr } }) => {
      throw redirect({ href: pathname.replace(/\/[a-z]+\/?$/, to) + searchStr, replace: true })
    },
  })

export const backupStorageRoute = createRoute({
  getParentRoute: () => organizationSettingsRoute,
  path: '/backup-storage',
  component: lazyRouteComponent(() => import('./backups/storage-page'), 'StoragePage'),
})

export const serviceRoutes = [
  createRoute({
    getParentRoute: () => orgRoute,
    path: '/import',
    component: lazyRouteComponent(() => import('./imports/new-import-page'), 'NewImportPage'),
  }),
  createRoute({
    getParentRoute: () => orgRoute,
    path: '/backups',
    validateSearch: ({ restore }): { restore?: true } => (restore === true ? { restore } : {}),
    component: lazyRouteComponent(() => import('./backups/overview-page'), 'BackupsOverviewPage'),
  }),
  servicesRoute,
  serviceRoute.addChildren([
    overviewRoute,
    connectRoute,
    accessRoute,
    metricsRoute,
    logsRoute,
    runsRoute,
    consoleRoute,
    deploymentsRoute,
    variablesRoute,
    backupsRoute,
    versionsRoute,
    activityRoute,
    settingsRoute.addChildren([
      section(
        '/',
        lazyRouteComponent(() => import('./settings/general-page'), 'GeneralPage'),
      ),
      section(
        '/plan',
        lazyRouteComponent(() => import('./settings/plan-page'), 'PlanPage'),
      ),
      section(
        '/configuration',
        lazyRouteComponent(() => import('./settings/configuration-page'), 'ConfigurationPage'),
      ),
      section(
        '/availability',
        lazyRouteComponent(() => import('./settings/availability-page'), 'AvailabilityPage'),
      ),
      section(
        '/updates',
        lazyRouteComponent(() => import('./settings/updates-page'), 'UpdatesPage'),
      ),
      section(
        '/networking',
        lazyRouteComponent(() => import('./settings/networking-page'), 'NetworkingPage'),
      ),
      section('/support', lazyRouteComponent(smallSections, 'SupportPage')),
      section('/danger-zone', lazyRouteComponent(smallSections, 'DangerZonePage')),
    ]),
    moved('/timeline', '/activity'),
    moved('/events', '/activity'),
    moved('/history', '/activity'),
    moved('/values', '/settings/configuration'),
  ]),
] as const
