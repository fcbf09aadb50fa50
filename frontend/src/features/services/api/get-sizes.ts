/** A service's sizes that conflict with another plan: the user is asked whether to keep them before the change. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const sizesQuery = (service: string, plan: string, version: string, seen: number) =>
  queryOptions({
    queryKey: ['service', service, 'sizes', plan, version, seen],
    queryFn: ({ signal }) =>
      api.get('/services/{id}/sizes/', { path: { id: service }, query: { plan, version }, signal }),
  })
