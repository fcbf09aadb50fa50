/** Starts a session: with a password, a second factor, a passkey or an identity provider. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { sessionQuery } from '../../../lib/session'
import { signWithPasskey } from './passkeys'

export const stepsQuery = queryOptions({
  queryKey: ['sign-in'],
  queryFn: ({ signal }) => api.get('/auth/sign-in/', { signal }),
  gcTime: 0,
})

export type Attempt = { email: string; password: string } | { code: string } | 'passkey'

const fetchCsrfCookie = () => api.get('/auth/session/', {})

async function send(attempt: Attempt) {
  await fetchCsrfCookie()
  if (attempt === 'passkey') {
    const { options } = await api.post('/auth/passkey-challenge/', {})
    return api.post('/auth/sign-in/', { body: { code: '', passkey: await signWithPasskey(options) } })
  }
  return 'code' in attempt
    ? api.post('/auth/sign-in/', { body: attempt })
    : api.post('/auth/session/', { body: attempt })
}

export function useSignIn() {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: send,
    onSuccess: (session) => {
      queryClient.clear()
      queryClient.setQueryData(sessionQuery.queryKey, session)
    },
    onError: () => queryClient.invalidateQueries(stepsQuery),
  })
}

/** Leaves for the provider of an organization ('' for the portal's), which returns to `next` or to this page. */
export function useVisitProvider(purpose: 'sign_in' | 'link' | 'test', next?: string) {
  return useMutation({
    mutationFn: async (organization: string) => {
      await fetchCsrfCookie()
      const { pathname, search, hash } = window.location
      return api.post('/auth/sso/', { body: { organization, purpose, next: next ?? pathname + search + hash } })
    },
    onSuccess: ({ url }) => window.location.assign(url),
  })
}
