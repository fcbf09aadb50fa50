/** Advice on what a service's containers should request; `seen` is the generation that it is about. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const rightSizingQuery = (service: string, seen: number) =>
  queryOptions({
    queryKey: ['service', service, 'right-sizing', seen],
    queryFn: ({ signal }) => api.get('/services/{id}/right-sizing/', { path: { id: service }, signal }),
  })
