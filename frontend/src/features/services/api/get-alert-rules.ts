/** The alert rules that a service's package brings, and which of them hold. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { AlertRules } from '../../../api/types'

export const alertRulesQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'alert-rules'],
    queryFn: ({ signal }) => api.get<AlertRules>(`services/${service}/alert-rules/`, { signal }),
  })
