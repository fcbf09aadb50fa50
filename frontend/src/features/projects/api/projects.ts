/** Offered projects, and the requests that change what the list of projects shows. */
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { api, type Input } from '../../../api/client'
import { projectsQuery } from '../../../lib/projects'
import { useOrg } from '../../../lib/session'

export const offersQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'project-offers'],
    queryFn: ({ signal }) => api.get('/organizations/{org}/projects/suggestions/', { path: { org }, signal }),
  })

interface Landing {
  project?: string
  environment?: string
}

/** A request that ends on the page that it names, once the list of projects knows of the change. */
export function useProjectRequest<Body = void>(send: (body: Body) => Promise<Landing>) {
  const org = useOrg()
  const queryClient = useQueryClient()
  const navigate = useNavigate()
  return useMutation({
    mutationFn: send,
    onSuccess: async ({ project, environment }) => {
      await queryClient.invalidateQueries({ queryKey: projectsQuery(org).queryKey })
      if (!project) await navigate({ to: '/o/$org/projects', params: { org } })
      else if (!environment) await navigate({ to: '/o/$org/projects/$project', params: { org, project } })
      else await navigate({ to: '/o/$org/projects/$project/$environment', params: { org, project, environment } })
      void queryClient.invalidateQueries({ queryKey: offersQuery(org).queryKey })
      void queryClient.invalidateQueries({ queryKey: ['environment'], refetchType: environment ? 'active' : 'none' })
    },
  })
}

export function useCreateProject() {
  const org = useOrg()
  return useProjectRequest(async (body: Input<'post', '/organizations/{org}/projects/'>['body']) => ({
    project: (await api.post('/organizations/{org}/projects/', { path: { org }, body })).name,
  }))
}
