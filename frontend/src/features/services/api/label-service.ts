/** Sets a service's labels; only changed ones are sent. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import type { Service } from '../../../api/types'
import { saveForm } from '../../../lib/save-form'
import { serviceQuery } from '../../../lib/subjects'

export function useLabelService(id: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ opened, labels }: { opened: Service['labels']; labels: Service['labels'] }) => {
      const changed = Object.keys({ ...opened, ...labels }).filter((name) => opened[name] !== labels[name])
      const wanted = Object.fromEntries(changed.map((name) => [name, labels[name] ?? null]))
      return saveForm('patch', '/services/{id}/labels/', {
        path: { id },
        opened,
        wanted,
        body: { labels: wanted },
        fieldsOf: (now) => now.labels,
      })
    },
    onSuccess: () => queryClient.invalidateQueries({ queryKey: serviceQuery(id).queryKey }),
  })
}
