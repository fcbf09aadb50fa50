/** A service's timeline for a time range; log counts are fetched separately, as they take seconds. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Timeline } from '../../../api/types'

export const timelineQuery = (service: string, span: Record<string, string>, kind?: 'log') =>
  queryOptions({
    queryKey: ['service', service, 'timeline', span, kind],
    queryFn: ({ signal }) =>
      api.get<Timeline>(`services/${service}/timeline/`, { query: kind ? { ...span, kind } : span, signal }),
  })
