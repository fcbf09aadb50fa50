/** Changes the user's own password. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import { sessionQuery } from '../../../lib/session'

export function useChangePassword() {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (passwords: { current_password: string; new_password: string }) =>
      api.post('/account/password/', { body: passwords }),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: sessionQuery.queryKey }),
  })
}
