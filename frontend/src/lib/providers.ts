/** The providers the user maintains, and their packages. */
import { queryOptions } from '@tanstack/react-query'
import { api, nextCursor, type Output } from '../api/client'
import type { ProviderPackage } from '../api/types'

export const providersQuery = queryOptions({
  queryKey: ['providers'],
  queryFn: async ({ signal }) => (await api.get('/providers/', { signal })).results,
  staleTime: 300_000,
})

/** The packages of a provider with installs, health and failures. */
export const providerPackagesQuery = (provider: string) =>
  queryOptions({
    queryKey: ['provider', provider, 'packages'],
    queryFn: async ({ signal }) => {
      const found: ProviderPackage[] = []
      for (let cursor: string | null = ''; cursor !== null;) {
        const page: Output<'get', '/providers/{slug}/packages/'> = await api.get('/providers/{slug}/packages/', {
          path: { slug: provider },
          query: { limit: 200, cursor },
          signal,
        })
        found.push(...page.results)
        cursor = nextCursor(page)
      }
      return found
    },
  })
