/** A service's metrics: panels on one time axis, and current usage. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Metrics } from '../../../api/types'

export const metricsQuery = (service: string, query: Record<string, string | string[]>) =>
  queryOptions({
    queryKey: ['service', service, 'metrics', query],
    queryFn: ({ signal }) => api.get<Metrics>(`services/${service}/metrics/`, { query, signal }),
  })
