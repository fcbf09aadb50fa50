/** The portal's own status. It is not in the event stream, so it is polled while visible. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const statusQuery = queryOptions({
  queryKey: ['status'],
  queryFn: ({ signal }) => api.get('/status/', { signal }),
  refetchInterval: 20_000,
  refetchIntervalInBackground: false,
})

export const trendsQuery = queryOptions({
  queryKey: ['status', 'trends'],
  queryFn: ({ signal }) => api.get('/status/trends/', { signal }),
  refetchInterval: 600_000, // its points are days
})
