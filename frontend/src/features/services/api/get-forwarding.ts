/** A service's port-forwarding options; for users who may see its credentials. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Forwarding } from '../../../api/types'

export const forwardingQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'forwarding'],
    queryFn: ({ signal }) => api.get<Forwarding>(`services/${service}/forward/`, { signal }),
  })
