/** The CI jobs that publish for a provider without a stored secret. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { api } from '../../../api/client'
import type { TrustedJob } from '../../../api/types'

export type NewJob = Pick<TrustedJob, 'issuer' | 'repository_id' | 'workflow' | 'environment'>

export const jobsQuery = (provider: string) =>
  queryOptions({
    queryKey: ['provider', provider, 'jobs'],
    queryFn: async ({ signal }) =>
      (await api.get('/providers/{slug}/jobs/', { path: { slug: provider }, signal })).results,
  })

export function useJobs(provider: string) {
  const queryClient = useQueryClient()
  const onSuccess = () => queryClient.invalidateQueries({ queryKey: jobsQuery(provider).queryKey })
  const add = useMutation({
    mutationFn: (job: NewJob) => api.post('/providers/{slug}/jobs/', { path: { slug: provider }, body: job }),
    onSuccess,
  })
  const remove = useMutation({
    mutationFn: (id: string) => api.delete('/providers/{slug}/jobs/{id}/', { path: { slug: provider, id } }),
    onSuccess,
  })
  return { add, remove }
}
