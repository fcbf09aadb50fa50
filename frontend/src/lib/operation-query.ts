/** One operation as server state. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'
import type { Operation } from '../api/types'

export const operationQuery = (id: string) =>
  queryOptions({
    queryKey: ['operation', id],
    queryFn: ({ signal }) => api.get<Operation>(`operations/${id}/`, { signal }),
  })
