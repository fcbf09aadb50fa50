/** Server state caching: render from the cache immediately, refetch when stale. */
import { MutationCache, QueryCache, QueryClient } from '@tanstack/react-query'
import { Problem } from '../api/client'

/** Rejected requests are final; network errors and portal restarts are retried. */
export function shouldRetry(failures: number, error: unknown): boolean {
  if (error instanceof Problem && error.status >= 400 && error.status < 500) return false
  return failures < 2
}

/** True when the session has ended, as opposed to a failed sign-in. */
export function isSignedOut(error: unknown): boolean {
  return error instanceof Problem && error.status === 401 && error.code !== 'auth.invalid_credentials'
}

/** After these, the session says what the organization has begun to require. */
const unmetRequirements = ['auth.sso_required', 'auth.second_factor_required']

export function createQueryClient(onSignedOut: () => void = () => undefined): QueryClient {
  const onError = (error: unknown) => {
    if (isSignedOut(error)) onSignedOut()
    if (error instanceof Problem && unmetRequirements.includes(error.code))
      void client.invalidateQueries({ queryKey: ['session'] })
  }
  const client: QueryClient = new QueryClient({
    queryCache: new QueryCache({ onError }),
    mutationCache: new MutationCache({ onError }),
    defaultOptions: {
      queries: { staleTime: 5_000, retry: shouldRetry, retryDelay: (attempt) => Math.min(500 * 2 ** attempt, 4000) },
      mutations: { retry: false },
    },
  })
  return client
}
