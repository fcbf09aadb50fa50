/** A link to an app or a git host, in a new tab. Without `children` it shows its host. */
import type { ReactElement, ReactNode } from 'react'
import { Icon } from '../../../components/icon'

export function OutsideLink({ href, children }: { href: string; children?: ReactNode }): ReactElement {
  if (!href) return <>{children}</>
  return (
    <a className="break" href={href} target="_blank" rel="noopener noreferrer">
      {children ?? href.replace(/^https?:\/\//, '')} <Icon name="external" />
    </a>
  )
}
