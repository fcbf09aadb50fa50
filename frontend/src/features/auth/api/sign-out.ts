/** Ends the session. */
import { useMutation } from '@tanstack/react-query'
import { api, clearResponseCache } from '../../../api/client'

export function useSignOut() {
  return useMutation({ mutationFn: () => api.delete('/auth/session/', {}), onSettled: clearResponseCache })
}
