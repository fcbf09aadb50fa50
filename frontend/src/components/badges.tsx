/** What sets a package apart: curated, of a verified publisher, signed, deprecated. */
import type { ReactElement } from 'react'
import type { PackageCard } from '../api/types'

const badges: Record<PackageCard['badges'][number], { label: string; look: string; title: string }> = {
  curated: { label: 'Curated', look: 'brand', title: 'It comes with this portal, which tests it.' },
  verified: { label: 'Verified publisher', look: '', title: 'An administrator of the portal knows who publishes it.' },
  signed: { label: 'Signed', look: '', title: 'Its newest version was verified with its repository’s key.' },
  deprecated: { label: 'Deprecated', look: 'warn', title: 'Its publisher advises against new installs.' },
}

export function Badges({ of }: { of: readonly PackageCard['badges'][number][] }): ReactElement | null {
  if (of.length === 0) return null
  return (
    <span className="badges">
      {of.map((name) => (
        <span key={name} className={`tag ${badges[name].look}`} title={badges[name].title}>
          {badges[name].label}
        </span>
      ))}
    </span>
  )
}
