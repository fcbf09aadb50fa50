/** Package badges: curated, verified provider, signed, deprecated. */
import type { ReactElement } from 'react'
import type { PackageCard } from '../api/types'

export const badges: Record<PackageCard['badges'][number], { label: string; variant: string; title: string }> = {
  curated: { label: 'Curated', variant: 'brand', title: 'It comes with this portal, which tests it.' },
  verified: {
    label: 'Verified provider',
    variant: '',
    title: 'A portal administrator has verified the provider.',
  },
  signed: { label: 'Signed', variant: '', title: 'Its newest version was verified with its repository’s key.' },
  deprecated: { label: 'Deprecated', variant: 'warn', title: 'Its provider advises against new installs.' },
}

export function Badges({ of }: { of: readonly PackageCard['badges'][number][] }): ReactElement | null {
  if (of.length === 0) return null
  return (
    <span className="badges">
      {of.map((name) => (
        <span key={name} className={`tag ${badges[name].variant}`} title={badges[name].title}>
          {badges[name].label}
        </span>
      ))}
    </span>
  )
}
