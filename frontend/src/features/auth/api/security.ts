/** The user's second factors and linked providers. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api, type Output } from '../../../api/client'
import { sessionQuery } from '../../../lib/session'
import { createPasskey } from './passkeys'

export type Security = Output<'get', '/account/security/'>
export type FactorKind = 'totp' | 'passkey' | 'recovery_codes'

export const securityQuery = queryOptions({
  queryKey: ['security'],
  queryFn: ({ signal }) => api.get('/account/security/', { signal }),
})

export const setUpFactor = (kind: 'totp' | 'passkey') => api.post('/account/security/setup/', { body: { kind } })

function useRefresh() {
  const queryClient = useQueryClient()
  return () => Promise.all([queryClient.invalidateQueries(securityQuery), queryClient.invalidateQueries(sessionQuery)])
}

export function useAddFactor(kind: FactorKind) {
  return useMutation({
    mutationFn: async (fields: { code: string; name: string }) => {
      const passkey = kind === 'passkey' ? await createPasskey((await setUpFactor(kind)).options) : {}
      return api.post('/account/security/factors/', { body: { kind, passkey, ...fields } })
    },
    onSuccess: useRefresh(),
    gcTime: 0,
  })
}

export function useRemoveFactor() {
  return useMutation({
    mutationFn: (number: number) => api.delete('/account/security/factors/{number}/', { path: { number } }),
    onSuccess: useRefresh(),
  })
}
