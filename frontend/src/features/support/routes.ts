/** /p/<provider>/support: the services that customers share with a provider. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { providerRoute } from '../../lib/parent-routes'

const supportRoute = createRoute({
  getParentRoute: () => providerRoute,
  path: '/support',
  component: lazyRouteComponent(() => import('./support-page'), 'SupportPage'),
})

export const supportRoutes = [supportRoute] as const
