/** A service's endpoints; never includes credentials. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Connection } from '../../../api/types'

export const connectionQuery = (service: string) =>
  queryOptions({
    queryKey: ['service', service, 'connection'],
    queryFn: ({ signal }) =>
      api.get('/services/{id}/connect/', { path: { id: service }, signal }) as unknown as Promise<Connection>,
  })
