/** A service's drift and repairs. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { Difference, Sign } from '../../../api/types'
import { invalidateSubject } from '../../../lib/subjects'

// Each request reads every object of the service from the cluster, so no event of the service repeats it.
export const healingQuery = (service: string) =>
  queryOptions({
    queryKey: ['healing', service],
    queryFn: ({ signal }) => api.get('/services/{id}/healing/', { path: { id: service }, signal }),
    refetchOnWindowFocus: false,
    gcTime: 0,
  })

export function useAcceptDrift(service: string) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: ({ id, state }: Pick<Difference, 'id' | 'state'>) =>
      api.post('/services/{id}/healing/accept/', { path: { id: service }, body: { differences: [id], state } }),
    onSuccess: (found) => queryClient.setQueryData(healingQuery(service).queryKey, found),
  })
}

export const rebuiltPod = ({ playbook, pod }: Sign) => (playbook === 'lost_member' ? pod : '')

/** Reverts differences, or runs the playbook of a sign. */
export function useRepair(service: string) {
  const queryClient = useQueryClient()
  const path = { id: service }
  return useMutation({
    mutationFn: (what: Difference[] | Sign) =>
      Array.isArray(what)
        ? api.post('/services/{id}/healing/revert/', { path, body: { differences: what.map(({ id }) => id) } })
        : api.post('/services/{id}/healing/repair/', {
            path,
            // A rebuild deletes a volume, so it is only for the pod that the person has confirmed.
            body: { playbook: what.playbook, confirm: what.node, pod: rebuiltPod(what) },
          }),
    onSuccess: (operation) => invalidateSubject(queryClient, operation),
  })
}
