/** The self-reported state of a service's pods. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { ServiceNode } from '../../../api/types'

export const nodesQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'nodes'],
    queryFn: ({ signal }) => api.get<{ results: ServiceNode[] }>(`services/${service}/nodes/`, { signal }),
    retry: false,
  })
