/** The cert-manager issuers available to a service, read from its cluster. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Issuers } from '../../../api/types'

export const issuersQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'issuers'],
    queryFn: ({ signal }) => api.get<Issuers>(`services/${service}/issuers/`, { signal }),
    retry: false,
  })
