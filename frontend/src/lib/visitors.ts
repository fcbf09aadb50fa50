/** What somebody without an account can do, and where they return after signing in or up. */
import { queryOptions } from '@tanstack/react-query'
import { api } from '../api/client'

export const visitorOptionsQuery = queryOptions({
  queryKey: ['visitor-options'],
  queryFn: ({ signal }) => api.get('/auth/sign-up/', { signal }),
})

/** The path, if it stays on the portal. */
export const ownPath = (next: unknown): string | undefined =>
  typeof next === 'string' && /^\/(?![/\\\s])/.test(next) ? next : undefined
