/** A practice cluster's behaviour settings. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const practiceQuery = (cluster: string) =>
  queryOptions({
    queryKey: ['cluster', cluster, 'practice'],
    queryFn: ({ signal }) => api.get('/clusters/{id}/practice/', { path: { id: cluster }, signal }),
  })
