/** Configures a practice cluster's behaviour. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import type { PracticeSettings } from '../../../api/types'
import { saveForm } from '../../../lib/save-form'

export function useChangePractice(cluster: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (form: { opened: PracticeSettings; body: Partial<PracticeSettings> }) =>
      saveForm('patch', '/clusters/{id}/practice/', { path: { id: cluster }, ...form }),
    onSuccess: (settings) => queryClient.setQueryData(['cluster', cluster, 'practice'], settings),
  })
}
