/** The address of a database outside its cluster. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { useRequest } from './use-request'

export const publicAccessQuery = (id: string) =>
  queryOptions({
    queryKey: ['service', id, 'public'],
    queryFn: ({ signal }) => api.get('/services/{id}/public/', { path: { id }, signal }),
  })

export const useMakePublic = (id: string) =>
  useRequest((allowed: string[]) => api.post('/services/{id}/public/', { path: { id }, body: { allowed } }))

export const useMakePrivate = (id: string) => useRequest(() => api.delete('/services/{id}/public/', { path: { id } }))
