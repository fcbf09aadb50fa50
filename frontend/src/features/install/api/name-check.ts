/** Checks name and namespace availability as the user types. */
import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export interface NameCheckRequest {
  package: string
  name?: string
  cluster?: string
  namespace?: string
}

export const nameCheckQuery = (org: string, question: NameCheckRequest) =>
  queryOptions({
    queryKey: ['org', org, 'names', question],
    queryFn: ({ signal }) =>
      api.post('/organizations/{org}/services/names/', { path: { org }, body: question, signal }),
    placeholderData: keepPreviousData,
    staleTime: 10_000,
  })
