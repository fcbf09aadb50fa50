/** The pages of a provider below /p/<provider>, /o/<org>/publish, and /admin/providers for portal administrators. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { appRoute, orgRoute, providerRoute } from '../../lib/parent-routes'

const overviewRoute = createRoute({
  getParentRoute: () => providerRoute,
  path: '/',
  component: lazyRouteComponent(() => import('./overview-page'), 'OverviewPage'),
})

const customersRoute = createRoute({
  getParentRoute: () => providerRoute,
  path: '/customers',
  component: lazyRouteComponent(() => import('./customers-page'), 'CustomersPage'),
})

const settingsRoute = createRoute({
  getParentRoute: () => providerRoute,
  path: '/settings',
  component: lazyRouteComponent(() => import('./settings-page'), 'SettingsPage'),
})

export const packagesRoute = createRoute({
  getParentRoute: () => providerRoute,
  path: '/packages',
  component: lazyRouteComponent(() => import('./packages-page'), 'PackagesPage'),
})

const rolloutsRoute = createRoute({
  getParentRoute: () => providerRoute,
  path: '/rollouts',
  component: lazyRouteComponent(() => import('./rollouts-page'), 'RolloutsPage'),
})

export const packageVersionsRoute = createRoute({
  getParentRoute: () => providerRoute,
  path: '/packages/$package',
  component: lazyRouteComponent(() => import('./package-page'), 'ProviderPackagePage'),
})

export const correctRoute = createRoute({
  getParentRoute: () => providerRoute,
  path: '/packages/$package/versions/$version',
  validateSearch: (search: Record<string, unknown>): { upload?: string } =>
    typeof search.upload === 'string' ? { upload: search.upload } : {},
  component: lazyRouteComponent(() => import('./correct-page'), 'CorrectPage'),
})

export const portalProvidersRoute = createRoute({
  getParentRoute: () => appRoute,
  path: '/admin/providers',
  component: lazyRouteComponent(() => import('./administration-page'), 'PortalProvidersPage'),
})

export const newProviderRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/publish',
  component: lazyRouteComponent(() => import('./new-provider-page'), 'NewProviderPage'),
})

export const providerRoutes = [
  overviewRoute,
  customersRoute,
  settingsRoute,
  packagesRoute,
  packageVersionsRoute,
  correctRoute,
  rolloutsRoute,
] as const
