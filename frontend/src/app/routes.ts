/** Registers all feature routes. A new feature adds its import and one entry in its parent's list. */
import { createRoute, lazyRouteComponent, redirect } from '@tanstack/react-router'
import { accountRoutes, organizationSettingsRoutes, organizationsRoutes } from '../features/account/routes'
import { activityRoutes, portalAuditRoute } from '../features/activity/routes'
import { administrationRoutes } from '../features/administration/routes'
import { channelsRoute, inboxRoutes } from '../features/alerts/routes'
import { authenticationRoute, authRoutes, portalSignInRoute } from '../features/auth/routes'
import { publicCatalogueRoutes } from '../features/catalog/public-routes'
import { catalogRoutes } from '../features/catalog/routes'
import { clusterRoutes, quotasRoute } from '../features/clusters/routes'
import { homeRoutes } from '../features/home/routes'
import { installRoutes, launchRoute } from '../features/install/routes'
import { linkRoutes } from '../features/links/routes'
import { deviceRoute, serviceAccountsRoute } from '../features/machines/routes'
import { operationRoutes } from '../features/operations/routes'
import { packageRoutes } from '../features/package/routes'
import { projectRoutes } from '../features/projects/routes'
import { newProviderRoute, portalProvidersRoute, providerRoutes } from '../features/providers/routes'
import { portalRepositoriesRoute, repositoriesRoute } from '../features/repositories/routes'
import { backupStorageRoute, serviceRoutes } from '../features/services/routes'
import { stackRoutes } from '../features/stacks/routes'
import { statusRoute } from '../features/status/routes'
import { supportRoutes } from '../features/support/routes'
import { providerUsageRoutes, usageRoutes } from '../features/usage/routes'
import { volumeRoutes } from '../features/volumes/routes'
import { accountRoute, appRoute, orgRoute, providerRoute, rootRoute, settingsRoute } from '../lib/parent-routes'
import { defaultOrg } from '../lib/session'
import { NoOrganization } from './fallbacks'

/** `/` redirects to the last used organization. */
const startRoute = createRoute({
  getParentRoute: () => appRoute,
  path: '/',
  beforeLoad: ({ context }) => {
    const org = defaultOrg(context.user)
    if (org) throw redirect({ to: '/o/$org', params: { org } })
  },
  component: NoOrganization,
})

const administrationRoute = createRoute({
  getParentRoute: () => appRoute,
  path: '/admin',
  beforeLoad: () => {
    throw redirect({ to: '/admin/status', replace: true })
  },
})

const securityRoute = createRoute({
  getParentRoute: () => accountRoute,
  path: '/security',
  component: lazyRouteComponent(() => import('./security-page'), 'SecurityPage'),
})

export const routeTree = rootRoute.addChildren([
  ...authRoutes,
  launchRoute,
  ...linkRoutes,
  ...publicCatalogueRoutes,
  appRoute.addChildren([
    startRoute,
    deviceRoute,
    ...organizationsRoutes,
    accountRoute.addChildren([...accountRoutes, securityRoute]),
    administrationRoute,
    ...administrationRoutes,
    portalAuditRoute,
    portalProvidersRoute,
    portalRepositoriesRoute,
    statusRoute,
    portalSignInRoute,
    orgRoute.addChildren([
      ...homeRoutes,
      ...projectRoutes,
      ...serviceRoutes,
      ...stackRoutes,
      newProviderRoute,
      ...usageRoutes,
      ...volumeRoutes,
      ...operationRoutes,
      ...clusterRoutes,
      ...activityRoutes,
      ...inboxRoutes,
      ...catalogRoutes,
      ...packageRoutes,
      ...installRoutes,
      settingsRoute.addChildren([
        ...organizationSettingsRoutes,
        authenticationRoute,
        serviceAccountsRoute,
        quotasRoute,
        backupStorageRoute,
        channelsRoute,
        repositoriesRoute,
      ]),
    ]),
    providerRoute.addChildren([...providerRoutes, ...providerUsageRoutes, ...supportRoutes]),
  ]),
])
