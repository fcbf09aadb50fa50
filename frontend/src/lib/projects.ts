/** Projects and their environments. A service belongs to the environment of its cluster and namespace. */
import { queryOptions } from '@tanstack/react-query'
import { api, nextCursor } from '../api/client'
import type { Environment, Project, Service } from '../api/types'

export const projectsQuery = (org: string) =>
  queryOptions({
    queryKey: ['org', org, 'projects'],
    queryFn: async ({ signal }) => {
      const projects: Project[] = []
      for (let cursor: string | null = ''; cursor !== null;) {
        const query: { limit: number; cursor: string } = { limit: 200, cursor }
        const page = await api.get('/organizations/{org}/projects/', { path: { org }, query, signal })
        projects.push(...page.results)
        cursor = nextCursor(page)
      }
      return projects
    },
  })

export const environmentQuery = (id: string) =>
  queryOptions({
    queryKey: ['environment', id],
    queryFn: ({ signal }) => api.get('/environments/{id}/', { path: { id }, signal }),
  })

export const environmentOf = (service: Service, projects: Project[] = []): Environment | undefined =>
  projects
    .flatMap((one) => one.environments)
    .find((one) => one.cluster.id === service.cluster.id && one.namespace === service.namespace)

export const environmentLabel = ({ project, name }: Environment): string => `${project.name} / ${name}`

export const environmentLink = (org: string, { project, name }: Environment) =>
  ({ to: '/o/$org/projects/$project/$environment', params: { org, project: project.name, environment: name } }) as const

/** The environments that can get the images of another; the main one comes first. */
export const promotionTargets = (project: Project, source: Environment): Environment[] =>
  project.environments.filter((one) => one.id !== source.id && !one.expires_at)
