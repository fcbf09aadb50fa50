/** Sets a service's labels; only changed ones are sent. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import type { Service } from '../../../api/types'
import { difference } from '../../../lib/form/values'
import { saveForm } from '../../../lib/save-form'
import { serviceQuery } from '../../../lib/subjects'

export function useLabelService(id: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ opened, labels }: { opened: Service['labels']; labels: Service['labels'] }) => {
      const wanted = difference(opened, labels)
      const form = { opened, wanted, body: { labels: wanted }, fieldsOf: (now: Service) => now.labels }
      return saveForm('patch', `services/${id}/labels/`, form)
    },
    onSuccess: () => queryClient.invalidateQueries({ queryKey: serviceQuery(id).queryKey }),
  })
}
