/** Changes a cluster's name, or one of its settings that is a text. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import type { Cluster } from '../../../api/types'
import { saveForm } from '../../../lib/save-form'

type Mirror = 'image_mirror' | 'pypi_mirror' | 'maven_mirror'
export type ClusterText = 'name' | 'log_link' | 'app_domain' | 'app_issuer' | 'dns_domain' | Mirror

export function useChangeCluster(opened: Cluster, field: ClusterText) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: (text: string) =>
      saveForm('patch', '/clusters/{id}/', { path: { id: opened.id }, opened, body: { [field]: text } }),
    onSuccess: (changed) => {
      queryClient.setQueryData(['cluster', opened.id], changed)
      return queryClient.invalidateQueries({ queryKey: ['org'] })
    },
  })
}
