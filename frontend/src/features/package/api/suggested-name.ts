/** A free name for a service of this package. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const suggestedNameQuery = (org: string, name: string) =>
  queryOptions({
    queryKey: ['org', org, 'names', name],
    queryFn: async ({ signal }) =>
      (await api.post('/organizations/{org}/services/names/', { path: { org }, body: { package: name }, signal }))
        .suggested,
    staleTime: 60_000,
  })
