/** A card for each project: health, URL, last deployment, and its further environments. */
import '../projects.css'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Project } from '../../../api/types'
import { EnvironmentDot } from '../../../components/environment-dot'
import { SimulatedUrl } from '../../../components/needs-real-cluster'
import { TimeAgo } from '../../../components/time'
import { count } from '../../../lib/format'
import { environmentLink } from '../../../lib/projects'
import { Health } from './health'
import { OutsideLink } from './outside-link'

function Card({ org, project }: { org: string; project: Project }): ReactElement {
  const { name, app, environments } = project
  const [main, ...others] = environments
  const lasting = others.filter((one) => !one.expires_at)
  const previews = others.length - lasting.length
  return (
    <li className="card">
      <div className="pad stack">
        <div className="row apart">
          <h3 className="break">
            <Link to="/o/$org/projects/$project" params={{ org, project: name }}>
              {name}
            </Link>{' '}
            {project.is_sample && <span className="tag">simulated</span>}
          </h3>
          <Health environment={main} />
        </div>
        {app?.url && (
          <p>{main?.cluster.is_practice ? <SimulatedUrl url={app.url} /> : <OutsideLink href={app.url} />}</p>
        )}
        {app?.deployed_at && (
          <p className="small dim">
            Deployed {app.commit && <code>{app.commit.slice(0, 7)}</code>} <TimeAgo at={app.deployed_at} />
          </p>
        )}
        {main && (
          <p className="small dim break">
            {main.name} on {main.cluster.name}
            {previews > 0 && ` · ${count(previews, 'preview')}`}
          </p>
        )}
        {lasting.length > 0 && (
          <div className="chips small">
            {lasting.map((one) => (
              <Link key={one.id} className="chip" {...environmentLink(org, one)}>
                <EnvironmentDot environment={one} /> {one.name}
              </Link>
            ))}
          </div>
        )}
      </div>
    </li>
  )
}

/** Put it below an h2. */
export function ProjectCards({ org, projects }: { org: string; projects: Project[] }): ReactElement {
  return (
    <ul className="project-cards">
      {projects.map((project) => (
        <Card key={project.id} org={org} project={project} />
      ))}
    </ul>
  )
}
