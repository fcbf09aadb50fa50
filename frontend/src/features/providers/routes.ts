/** /p/<provider>/packages, the pages of one package below it, /rollouts, and /approvals for portal administrators. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { appRoute, orgRoute, providerRoute } from '../../lib/parent-routes'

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

export const approvalsRoute = createRoute({
  getParentRoute: () => appRoute,
  path: '/approvals',
  component: lazyRouteComponent(() => import('./approvals-page'), 'ApprovalsPage'),
})

export const newProviderRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/publish',
  component: lazyRouteComponent(() => import('./new-provider-page'), 'NewProviderPage'),
})

export const providerRoutes = [packagesRoute, packageVersionsRoute, correctRoute, rolloutsRoute] as const
