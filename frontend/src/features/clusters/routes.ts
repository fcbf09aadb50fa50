/** /o/<org>/clusters, the dialog to connect one, the tabs of one cluster, and /o/<org>/adopt. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { orgRoute, settingsRoute } from '../../lib/parent-routes'

export const clustersRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/clusters',
  component: lazyRouteComponent(() => import('./clusters-page'), 'ClustersPage'),
})

export const newClusterRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/clusters/new',
  component: lazyRouteComponent(() => import('./clusters-page'), 'NewClusterPage'),
})

export const clusterRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/clusters/$id',
  validateSearch: (search: Record<string, unknown>): { do?: 'credential' | 'rename' | 'remove' | 'log-store' } =>
    search.do === 'credential' || search.do === 'rename' || search.do === 'remove' || search.do === 'log-store'
      ? { do: search.do }
      : {},
  component: lazyRouteComponent(() => import('./cluster-page'), 'ClusterPage'),
})

const tabRoutes = [
  createRoute({
    getParentRoute: () => clusterRoute,
    path: '/',
    component: lazyRouteComponent(() => import('./overview-page'), 'OverviewPage'),
  }),
  createRoute({
    getParentRoute: () => clusterRoute,
    path: '/services',
    component: lazyRouteComponent(() => import('./services-page'), 'ServicesPage'),
  }),
  createRoute({
    getParentRoute: () => clusterRoute,
    path: '/nodes',
    component: lazyRouteComponent(() => import('./nodes-page'), 'NodesPage'),
  }),
  createRoute({
    getParentRoute: () => clusterRoute,
    path: '/add-ons',
    component: lazyRouteComponent(() => import('./add-ons-page'), 'AddOnsPage'),
  }),
  createRoute({
    getParentRoute: () => clusterRoute,
    path: '/releases',
    component: lazyRouteComponent(() => import('./releases-page'), 'ReleasesPage'),
  }),
  createRoute({
    getParentRoute: () => clusterRoute,
    path: '/settings',
    component: lazyRouteComponent(() => import('./settings-page'), 'SettingsPage'),
  }),
] as const

const adoptRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/adopt',
  component: lazyRouteComponent(() => import('./adopt-page'), 'AdoptPage'),
})

export const quotasRoute = createRoute({
  getParentRoute: () => settingsRoute,
  path: '/quotas',
  component: lazyRouteComponent(() => import('./quotas-page'), 'QuotasPage'),
})

export const clusterRoutes = [clustersRoute, newClusterRoute, clusterRoute.addChildren(tabRoutes), adoptRoute] as const
