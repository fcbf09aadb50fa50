/** Marks a practice cluster after its name, unless that name says it already. */
import type { ReactNode } from 'react'

export function PracticeTag({ cluster }: { cluster: { name: string; is_practice: boolean } }): ReactNode {
  if (!cluster.is_practice || cluster.name.includes('practice')) return null
  return (
    <>
      {' '}
      <span className="tag">practice</span>
    </>
  )
}
