/** A card with a heading. */
import type { ReactElement, ReactNode } from 'react'

export function Card({ title, children }: { title: string; children: ReactNode }): ReactElement {
  return (
    <section className="card" aria-label={title}>
      <header>
        <h2>{title}</h2>
      </header>
      <div className="pad stack">{children}</div>
    </section>
  )
}
