/** A service's timeline for a time range; log counts are fetched separately, as they take seconds. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { TimeSpan } from '../../../lib/time-span'

export const timelineQuery = (service: string, span: TimeSpan, kind?: 'log') =>
  queryOptions({
    queryKey: ['service', service, 'timeline', span, kind],
    queryFn: ({ signal }) =>
      api.get('/services/{id}/timeline/', { path: { id: service }, query: { ...span, kind: kind && [kind] }, signal }),
  })
