/** The names of the variables that are built in or come from bindings. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const providedVariablesQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'provided-variables'],
    queryFn: async ({ signal }) =>
      (await api.get('/services/{id}/provided-variables/', { path: { id: service }, signal })).results,
  })
