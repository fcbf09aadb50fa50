/** The portal's own status. It is not in the event stream, so it is polled while visible. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { PortalStatus } from '../../../api/types'

export const statusQuery = queryOptions({
  queryKey: ['status'],
  queryFn: ({ signal }) => api.get<PortalStatus>('status/', { signal }),
  refetchInterval: 15_000,
  refetchIntervalInBackground: false,
})
