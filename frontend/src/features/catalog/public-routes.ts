/** /catalogue: links to packages that work for anybody, with or without an account. */
import { createRoute, lazyRouteComponent, redirect } from '@tanstack/react-router'
import { referenceOf } from '../../lib/packages'
import { type RouterContext, rootRoute } from '../../lib/parent-routes'
import { pendingInstall } from '../../lib/pending-install'
import { defaultOrg, sessionQuery } from '../../lib/session'
import { clustersQuery } from '../../lib/subjects'
import { visitorOptionsQuery } from '../../lib/visitors'

/** Redirects a visitor to sign-up or sign-in, unless the page may be public and is. */
async function admit({ queryClient }: RouterContext, next: string, mayBePublic: boolean) {
  const { user } = await queryClient.ensureQueryData(sessionQuery)
  if (user) return user
  const options = await queryClient.ensureQueryData(visitorOptionsQuery)
  if (mayBePublic && options.is_catalog_public) return null
  throw redirect({ to: options.is_open ? '/sign-up' : '/sign-in', search: { next } })
}

export const publicCatalogueRoutes = [
  createRoute({
    getParentRoute: () => rootRoute,
    path: '/catalogue',
    beforeLoad: async ({ context, location }) => {
      await admit(context, location.href, true)
    },
    component: lazyRouteComponent(() => import('./public-pages'), 'PublicCataloguePage'),
  }),
  createRoute({
    getParentRoute: () => rootRoute,
    path: '/catalogue/$provider/$name',
    beforeLoad: async ({ context, location }) => {
      await admit(context, location.href, true)
    },
    component: lazyRouteComponent(() => import('./public-pages'), 'PublicPackagePage'),
  }),
  createRoute({
    getParentRoute: () => rootRoute,
    path: '/catalogue/$provider/$name/install',
    validateSearch: ({ plan }: Record<string, unknown>): { plan?: string } => ({
      plan: plan ? String(plan) : undefined,
    }),
    beforeLoad: async ({ context, location, params, search, preload }) => {
      const user = await admit(context, location.href, false)
      const org = user && defaultOrg(user)
      if (!org) throw redirect({ to: '/' })
      const reference = referenceOf(params)
      // The install form explains why clusters cannot be read.
      const clusters = await context.queryClient.fetchQuery(clustersQuery(org)).catch(() => null)
      if (!clusters || clusters.results.some(({ state }) => state === 'registered'))
        throw redirect({ to: '/o/$org/catalogue/$package/install', params: { org, package: reference }, search })
      if (!preload) pendingInstall.set(org, { package: reference, plan: search.plan })
      throw redirect({ to: '/o/$org/clusters/new', params: { org } })
    },
  }),
] as const
