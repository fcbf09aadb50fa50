/** Service and cluster queries shared between features. The organization's events keep them up to date. */
import { type QueryClient, queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'
import type { Operation } from '../api/types'

/** One service. */
export const serviceQuery = (id: string) =>
  queryOptions({
    queryKey: ['service', id],
    queryFn: ({ signal }) => api.get('/services/{id}/', { path: { id }, signal }),
  })

/** One stack with its services. */
export const stackQuery = (id: string) =>
  queryOptions({
    queryKey: ['stack', id],
    queryFn: ({ signal }) => api.get('/stacks/{id}/', { path: { id }, signal }),
  })

/** Every cluster of an organization: there are few, and pickers need all. */
export const clustersQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'clusters'],
    queryFn: ({ signal }) =>
      api.get('/organizations/{org}/clusters/', { path: { org }, query: { limit: 200 }, signal }),
  })

/** One cluster. */
export const clusterQuery = (id: string) =>
  queryOptions({
    queryKey: ['cluster', id],
    queryFn: ({ signal }) => api.get('/clusters/{id}/', { path: { id }, signal }),
  })

/** Invalidates the affected queries after an operation starts or ends. */
export function invalidateSubject(queryClient: QueryClient, operation: Pick<Operation, 'subject'>): void {
  const { type, id } = operation.subject
  for (const part of ['services', 'stacks', 'volumes', 'clusters', 'overview', 'operations', 'audit']) {
    void queryClient.invalidateQueries({ predicate: ({ queryKey }) => queryKey[0] === 'org' && queryKey[2] === part })
  }
  if (type === 'sample') void queryClient.invalidateQueries({ queryKey: ['providers'] }) // it has one of its own
  if (type !== 'none') void queryClient.invalidateQueries({ queryKey: [type, id] })
}
