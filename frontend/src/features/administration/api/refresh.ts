/** Reads the lists of Administration again after a change. */
import { useQueryClient } from '@tanstack/react-query'

export function useRefreshAdministration(): () => Promise<void> {
  const queryClient = useQueryClient()
  return () => queryClient.invalidateQueries({ queryKey: ['admin'] })
}
