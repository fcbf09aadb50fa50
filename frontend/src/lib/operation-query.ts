/** One operation as server state. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'

export const operationQuery = (id: string) =>
  queryOptions({
    queryKey: ['operation', id],
    queryFn: ({ signal }) => api.get('/operations/{id}/', { path: { id }, signal }),
  })
