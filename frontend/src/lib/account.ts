/** Changes of the user's own account. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useEffect } from 'react'
import type { Me } from '../api/types'
import { saveForm } from './save-form'
import { sessionQuery, useMe } from './session'
import { localTimeZone } from './time-zones'

type Settings = Partial<Pick<Me, 'name' | 'time_zone'>>

export function useChangeAccount() {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (form: { opened: Settings; body: Settings }) => saveForm('patch', '/account/', { ...form }),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: sessionQuery.queryKey }),
  })
}

/** Sets the account's time zone from the browser if it has none. */
export function useFillTimeZone(): void {
  const isMissing = useMe().time_zone === ''
  const { mutate } = useChangeAccount()
  useEffect(() => {
    if (isMissing) mutate({ opened: { time_zone: '' }, body: { time_zone: localTimeZone() } })
  }, [isMissing, mutate])
}
