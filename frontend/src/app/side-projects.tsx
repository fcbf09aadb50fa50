/** The first projects, below their place in the side bar, each with the health of its main environment. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { EnvironmentDot } from '../components/environment-dot'
import { projectsQuery } from '../lib/projects'
import { useOrg } from '../lib/session'

const MOST = 6

export function SideProjects(): ReactNode {
  const org = useOrg()
  const projects = useQuery(projectsQuery(org)).data ?? []
  return (
    projects.length > 0 && (
      <ul className="side-projects" aria-label="Projects">
        {projects.slice(0, MOST).map(({ id, name, environments }) => (
          <li key={id}>
            <Link className="nav" to="/o/$org/projects/$project" params={{ org, project: name }}>
              <EnvironmentDot environment={environments[0]} /> <span className="clip">{name}</span>
            </Link>
          </li>
        ))}
        {projects.length > MOST && <li className="small faint">and {projects.length - MOST} more</li>}
      </ul>
    )
  )
}
