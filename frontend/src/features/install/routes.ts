/** /o/<org>/catalogue/<package>/install: the install form. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { orgRoute } from '../../lib/parent-routes'

export interface InstallSearch {
  plan?: string
  version?: string
  cluster?: string
  name?: string
  namespace?: string
  /** The uninstalled service or stack to reinstall; its values are reused. */
  from?: string
  /** For a package that runs the user's code: git or image. */
  source?: string
}

const keys = ['plan', 'version', 'cluster', 'name', 'namespace', 'from', 'source'] as const

export const installRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/catalogue/$package/install',
  validateSearch: (search: Record<string, unknown>): InstallSearch =>
    Object.fromEntries(
      keys.flatMap((key) => (typeof search[key] === 'string' && search[key] !== '' ? [[key, search[key]]] : [])),
    ),
  component: lazyRouteComponent(() => import('./install-page'), 'InstallPage'),
})

export const installRoutes = [installRoute] as const
