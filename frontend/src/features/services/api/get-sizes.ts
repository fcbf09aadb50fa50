/** A service's sizes that conflict with another plan: the user is asked whether to keep them before the change. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Size } from '../../../api/types'

export const sizesQuery = (service: string, plan: string, version: string, seen: number) =>
  queryOptions({
    queryKey: ['service', service, 'sizes', plan, version, seen],
    queryFn: ({ signal }) =>
      api.get<{ results: Size[] }>(`services/${service}/sizes/`, { query: { plan, version }, signal }),
  })
