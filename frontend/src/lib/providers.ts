/** The providers the user maintains, and their packages. */
import { queryOptions } from '@tanstack/react-query'
import { api, nextPath } from '../api/client'
import type { Page, Provider, ProviderPackage } from '../api/types'

export const providersQuery = queryOptions({
  queryKey: ['providers'],
  queryFn: async ({ signal }): Promise<Provider[]> => {
    const answer = await api.get<Page<Provider> | Provider[]>('providers/', { signal })
    return Array.isArray(answer) ? answer : answer.results
  },
  staleTime: 300_000,
})

/** The packages of a provider with installs, health and failures. */
export const providerPackagesQuery = (provider: string) =>
  queryOptions({
    queryKey: ['provider', provider, 'packages'],
    queryFn: async ({ signal }) => {
      const found: ProviderPackage[] = []
      let path: string | null = `providers/${provider}/packages/?limit=200`
      while (path !== null) {
        const page: Page<ProviderPackage> = await api.get<Page<ProviderPackage>>(path, { signal })
        found.push(...page.results)
        path = nextPath(page.next)
      }
      return found
    },
  })
