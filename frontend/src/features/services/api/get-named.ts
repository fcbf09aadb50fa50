/** The services of an organization that have a name; names are unique only within a namespace. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const namedServicesQuery = (org: string, name: string) =>
  queryOptions({
    queryKey: ['org', org, 'services', 'named', name],
    queryFn: async ({ signal }) => {
      const query = { q: [name], limit: 200 }
      const page = await api.get('/organizations/{org}/services/summaries/', { path: { org }, query, signal })
      return page.results.filter((service) => service.name === name)
    },
    gcTime: 0,
  })
