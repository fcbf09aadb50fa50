/** A package and the form of one of its versions. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'

/** The provider of the built-in packages. */
export const PORTAL = 'anywhere'

/** A package's reference in URLs: the name alone for built-in packages, else provider/name. */
export function referenceOf(item: { name: string; provider?: string | { slug: string } }): string {
  const provider = typeof item.provider === 'object' ? item.provider.slug : item.provider
  return provider && provider !== PORTAL ? `${provider}/${item.name}` : item.name
}

/** The API route of a package and its parameters, by the reference above. */
export function packageAddress(reference: string) {
  const at = reference.lastIndexOf('/')
  return {
    route: at < 0 ? '/catalog/packages/{name}/' : '/providers/{provider}/packages/{name}/',
    path: { provider: reference.slice(0, Math.max(at, 0)), name: reference.slice(at + 1) },
  } as const
}

export const packageQuery = (reference: string, version?: string) =>
  queryOptions({
    queryKey: ['packages', 'one', reference, version ?? ''],
    queryFn: ({ signal }) => {
      const { route, path } = packageAddress(reference)
      return api.get(route, { path, query: { version }, signal })
    },
    staleTime: 60_000,
  })

export const packageFormQuery = (reference: string, version: string) =>
  queryOptions({
    queryKey: ['packages', 'form', reference, version],
    queryFn: ({ signal }) => {
      const { route, path } = packageAddress(reference)
      return api.get(`${route}versions/{version}/form/`, { path: { ...path, version }, signal })
    },
    staleTime: Infinity,
  })
