/** The requests that wait for approval and the versions of models that wait for sign-off. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Attention } from '../../../api/types'
import { VerdictIcon } from '../../../components/icon'
import { TimeAgo } from '../../../components/time'

export function WaitingCard({ items }: { items: Attention[] }): ReactElement | null {
  if (items.length === 0) return null
  return (
    <section className="card" aria-labelledby="waiting">
      <header>
        <h2 id="waiting">Waiting for a decision</h2>
      </header>
      <ul>
        {items.map(({ title, detail, since, service, action }) => {
          const [path = '', query] = action.href.split('?')
          return (
            <li className="act" key={action.href}>
              <VerdictIcon verdict="suspended" label="Waiting" />
              <div className="break">
                <b>{title}</b>{' '}
                <span className="faint small">
                  {service && `${service.name}, `}
                  {since && <TimeAgo at={since} />}
                </span>
                <p>{detail}</p>
              </div>
              <div className="fix">
                <Link className="btn sm" to={path} search={Object.fromEntries(new URLSearchParams(query))}>
                  {action.label}
                  <span className="vh">: {title}</span>
                </Link>
              </div>
            </li>
          )
        })}
      </ul>
    </section>
  )
}
