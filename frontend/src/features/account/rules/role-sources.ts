/** Why a member has their role. */
import type { Member, Role } from '../../../api/types'

/** The role that an owner gave them, if any. */
export const directRole = ({ sources }: Member): Role | undefined => sources.find(({ via }) => via === 'direct')?.role

/** The other roles, such as "operator through On call". */
export const indirectRoles = ({ sources }: Member): string =>
  sources
    .filter(({ via }) => via !== 'direct')
    .map(({ role, team }) => `${role} through ${team || 'single sign-on'}`)
    .join(', ')
