/** Renders its children only for organization owners. */
import type { ReactNode } from 'react'
import { useRole } from '../lib/session'

export function OwnersOnly({ children }: { children: ReactNode }): ReactNode {
  return useRole() === 'owner' ? children : null
}
