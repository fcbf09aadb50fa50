/** The services at the other end of bindings, each with its health. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Service } from '../../../api/types'
import { Verdict } from '../../../components/verdict'

export function BoundServices({ list, org }: { list: NonNullable<Service['bound_to']>; org: string }): ReactElement {
  return (
    <ul className="bound">
      {list.map((each) => (
        <li key={each.id}>
          <Verdict verdict={each.verdict}>
            <Link to="/o/$org/services/$id" params={{ org, id: each.id }}>
              {each.name}
            </Link>
          </Verdict>{' '}
          <span className="small dim">{each.title}</span>
        </li>
      ))}
    </ul>
  )
}
