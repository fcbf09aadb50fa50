/** The marks of a service or stack that `anywhere apply` manages. */
import type { ReactElement } from 'react'
import type { Service } from '../api/types'

type Props = { by: Service['managed_by'] }

export function ManagedTag({ by }: Props): ReactElement | null {
  if (!by) return null
  return (
    <>
      {' '}
      <span className="tag" title={by.file}>
        managed from git
      </span>
    </>
  )
}

export function ManagedNote({ by }: Props): ReactElement | null {
  if (!by) return null
  return (
    <section className="note" aria-label="Managed from git">
      <p className="grow break">
        Make changes in <code>{by.file}</code>
        {by.name && ` of the set ${by.name}`}. The next <code>anywhere apply</code> restores what that file says.
      </p>
    </section>
  )
}
