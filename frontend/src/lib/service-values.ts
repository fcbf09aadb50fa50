/** The user's values and the effective values; secrets are masked. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'

export const serviceValuesQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'values'],
    queryFn: ({ signal }) => api.get('/services/{id}/values/', { path: { id: service }, signal }),
  })
