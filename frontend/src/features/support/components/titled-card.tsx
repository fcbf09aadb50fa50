/** A card that is a region named by its title. */
import { type ReactElement, type ReactNode, useId } from 'react'

export function TitledCard({
  title,
  acts,
  children,
}: {
  title: string
  acts?: ReactNode
  children: ReactNode
}): ReactElement {
  const id = useId()
  return (
    <section className="card" aria-labelledby={id}>
      <header>
        <h2 id={id} className="break">
          {title}
        </h2>
        {acts && <span className="row end">{acts}</span>}
      </header>
      {children}
    </section>
  )
}
