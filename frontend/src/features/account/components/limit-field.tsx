/** The choice between the whole organization and one environment. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useId } from 'react'
import { type Limit, limitLabel } from '../../../lib/limit'
import { projectsQuery } from '../../../lib/projects'

const GONE = ' '

/** The environments that last, as `project/environment`. */
export function useEnvironmentNames(org: string): string[] {
  const projects = useQuery(projectsQuery(org)).data ?? []
  return projects.flatMap(({ name, environments }) =>
    environments.filter((one) => !one.expires_at).map((one) => `${name}/${one.name}`),
  )
}

export const limitValue = (limit: Limit | null | undefined): string => (limit ? (limit.environment ?? GONE) : '')

/** The options of a select; a limit that names none of the environments is shown too. */
export function LimitOptions({ names, limit }: { names: string[]; limit?: Limit | null }): ReactElement {
  return (
    <>
      <option value="">whole organization</option>
      {limit && !names.includes(limitValue(limit)) && (
        <option value={limitValue(limit)} disabled>
          {limitLabel(limit)}
        </option>
      )}
      {names.map((name) => (
        <option key={name}>{name}</option>
      ))}
    </>
  )
}

/** A form's field `environment`; nothing while the organization has none. */
export function LimitField({ org }: { org: string }): ReactElement | null {
  const id = useId()
  const names = useEnvironmentNames(org)
  if (names.length === 0) return null
  return (
    <div className="field">
      <label htmlFor={id}>Access</label>
      <select className="in" id={id} name="environment" aria-describedby={`${id}-help`}>
        <LimitOptions names={names} />
      </select>
      <span className="help" id={`${id}-help`}>
        If you choose an environment, they can access only its services.
      </span>
    </div>
  )
}
