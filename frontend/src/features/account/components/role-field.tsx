/** The choice of a role, with what it allows. */
import { type ReactElement, useId } from 'react'
import type { Role } from '../../../api/types'

const descriptions: Record<Role, string> = {
  owner: 'Has full access, and manages people.',
  member: 'Manages clusters and services, with their credentials.',
  operator: 'Scales, restarts and backs up services. Cannot change values or see credentials.',
  viewer: 'Can only read.',
}

export const roleOptions = Object.keys(descriptions).map((role) => <option key={role}>{role}</option>)

export function RoleField({ role, onChange }: { role: Role; onChange: (role: Role) => void }): ReactElement {
  const id = useId()
  return (
    <div className="field">
      <label htmlFor={id}>Role</label>
      <select
        className="in"
        id={id}
        aria-describedby={`${id}-help`}
        value={role}
        onChange={(event) => onChange(event.target.value as Role)}
      >
        {roleOptions}
      </select>
      <span className="help" id={`${id}-help`}>
        {descriptions[role]}
      </span>
    </div>
  )
}
