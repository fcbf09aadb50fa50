/** A cluster and a namespace that are chosen together. */
import type { Environment, Project } from '../../../api/types'
import { environmentLabel } from '../../../lib/projects'

export interface Place {
  /** The ID of the environment, or of the app beside which a service is installed. */
  id: string
  label: string
  cluster: { id: string; name: string }
  namespace: string
}

export const placeOf = (environment: Environment): Place => ({ ...environment, label: environmentLabel(environment) })

/** The environments that last; a preview is removed with its pull request. */
export const placesOf = (projects: Project[]): Place[] =>
  projects.flatMap((project) => project.environments.filter((one) => !one.expires_at).map(placeOf))
