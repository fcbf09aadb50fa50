/** Whether the user may correct a provider's packages: owners of its or its repository's organization may. */
import { queryOptions, useQuery } from '@tanstack/react-query'
import { api } from '../api/client'
import { providersQuery } from './providers'
import { useRole } from './session'

const ownRepositoriesQuery = (org: string) =>
  queryOptions({
    queryKey: ['repositories', org, 'providers'],
    queryFn: async ({ signal }) => {
      const page = await api.get('/organizations/{org}/repositories/', { path: { org }, query: { limit: 200 }, signal })
      return page.results.map((each) => each.provider)
    },
    staleTime: 300_000,
  })

export function useIsMaintainer(org: string, provider: string): boolean {
  const isOwner = useRole() === 'owner'
  const isOwn = useQuery(providersQuery).data?.some((each) => each.slug === provider && each.organization === org)
  const repositories = useQuery({ ...ownRepositoriesQuery(org), enabled: isOwner && isOwn === false })
  return isOwner && (isOwn === true || repositories.data?.includes(provider) === true)
}
