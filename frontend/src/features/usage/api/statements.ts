/** Monthly statements, from the customer's side and from the provider's. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../../../api/client'

export const statementProvidersQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'statements'],
    queryFn: ({ signal }) =>
      api.get('/organizations/{org}/statements/', { path: { org }, query: { limit: 200 }, signal }),
  })

export const statementQuery = (org: string, provider: string, month: string | undefined) =>
  queryOptions({
    queryKey: ['org', org, 'statements', provider, month],
    queryFn: ({ signal }) =>
      api.get('/organizations/{org}/statements/{provider}/', { path: { org, provider }, query: { month }, signal }),
  })

export const customerStatementQuery = (slug: string, customer: string, month: string | undefined) =>
  queryOptions({
    queryKey: ['provider', slug, 'statements', customer, month],
    queryFn: ({ signal }) =>
      api.get('/providers/{slug}/customers/{customer}/statement/', {
        path: { slug, customer },
        query: { month },
        signal,
      }),
  })
