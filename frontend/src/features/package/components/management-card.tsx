/** What the package manages, and what is left to its user. */
import type { ReactElement } from 'react'
import type { Package } from '../../../api/types'
import { Icon } from '../../../components/icon'
import { concernsOf } from '../rules/management'
import { managementTexts } from '../rules/texts'

export function ManagementCard({ item }: { item: Package }): ReactElement {
  return (
    <section className="card" aria-labelledby="managed-head">
      <header>
        <h2 id="managed-head">{managementTexts.title}</h2>
      </header>
      <div className="pad">
        <ul className="ticks">
          {concernsOf(item).map(({ name, text, isManaged }) => (
            <li key={name} className={isManaged ? undefined : 'lacks'}>
              <Icon name={isManaged ? 'check' : 'x'} />
              <span>
                <b>{name}.</b> {text}
              </span>
            </li>
          ))}
        </ul>
      </div>
    </section>
  )
}
