/** In a service's header: the link to its environment with its role there, or the offer of a project. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Service } from '../../../api/types'
import { useMayChangeAnywhere } from '../../../lib/limit'
import { environmentLabel, environmentLink, environmentOf, projectsQuery } from '../../../lib/projects'

export function EnvironmentOfService({ org, service }: { org: string; service: Service }): ReactElement | null {
  const projects = useQuery(projectsQuery(org)).data
  const mayChange = useMayChangeAnywhere()
  const environment = environmentOf(service, projects)
  if (!projects || service.state !== 'present') return null
  if (environment)
    return (
      <>
        {' '}
        · {environment.expires_at ? 'preview in' : environment.is_copy ? 'copy in' : 'in'}{' '}
        <Link {...environmentLink(org, environment)}>{environmentLabel(environment)}</Link>
      </>
    )
  if (!mayChange || !service.bound_to?.length) return null
  return (
    <>
      {' '}
      ·{' '}
      <Link to="/o/$org/projects" params={{ org }} search={{ add: true, for: service.id }}>
        make it a project
      </Link>
    </>
  )
}
