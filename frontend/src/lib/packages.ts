/** A package and the form of one of its versions. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'
import type { Package, PackageForm } from '../api/types'

/** The provider of the built-in packages. */
export const PORTAL = 'anywhere'

/** A package's reference in URLs: the name alone for built-in packages, else provider/name. */
export function referenceOf(item: { name: string; provider?: string | { slug: string } }): string {
  const provider = typeof item.provider === 'object' ? item.provider.slug : item.provider
  return provider && provider !== PORTAL ? `${provider}/${item.name}` : item.name
}

/** The API path of a package, by the reference above. */
export function packageAddress(reference: string): string {
  const at = reference.lastIndexOf('/')
  const name = encodeURIComponent(reference.slice(at + 1))
  return at < 0
    ? `catalog/packages/${name}/`
    : `providers/${encodeURIComponent(reference.slice(0, at))}/packages/${name}/`
}

export const packageQuery = (reference: string, version?: string) =>
  queryOptions({
    queryKey: ['packages', 'one', reference, version ?? ''],
    queryFn: ({ signal }) => api.get<Package>(packageAddress(reference), { query: { version }, signal }),
    staleTime: 60_000,
  })

export const packageFormQuery = (reference: string, version: string) =>
  queryOptions({
    queryKey: ['packages', 'form', reference, version],
    queryFn: ({ signal }) =>
      api.get<PackageForm>(`${packageAddress(reference)}versions/${encodeURIComponent(version)}/form/`, {
        signal,
      }),
    staleTime: Infinity,
  })
