/** The exact list of what an uninstall deletes and keeps. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import type { Removal } from '../api/types'
import { count, sizeText } from '../lib/format'
import { removalOutcomes, removalQuery } from '../lib/removal'
import { ProblemPanel } from './problem-panel'
import { Skeleton } from './states'

function Items({ items }: { items: Removal['deleted'] }): ReactElement {
  return (
    <ul className="small">
      {items.map((item) => (
        <li key={`${item.kind} ${item.name}`} className="break">
          {item.kind} <code>{item.name}</code>
          {item.size && <> · {sizeText(item.size)}</>}
          {item.note && <span className="dim"> {item.note}</span>}
        </li>
      ))}
    </ul>
  )
}

export function RemovalList({
  noun,
  id,
  deleteData,
}: {
  noun: 'services' | 'stacks'
  id: string
  deleteData: boolean
}): ReactElement {
  const query = useQuery(removalQuery(noun, id))
  if (query.error && !query.data) return <ProblemPanel problem={query.error} onRetry={() => void query.refetch()} />
  if (!query.data)
    return (
      <div role="group" aria-busy="true" aria-label="Loading what will be deleted" className="gap-top">
        <Skeleton />
        <Skeleton width="60%" />
      </div>
    )
  return (
    <div
      className="gap-top stack"
      style={{ '--gap': 'var(--aw-2)' }}
      role="group"
      aria-label="What will be deleted and retained"
    >
      {query.data.notes.map((note) => (
        <p key={note} className="note">
          <span>{note}</span>
        </p>
      ))}
      {removalOutcomes(query.data, deleteData).map((fate) => (
        <details key={fate.title} open={fate.title === 'Retained' || fate.items.length <= 8}>
          <summary>
            <b>{fate.title}</b> <span className="dim">{count(fate.items.length, 'object')}</span>
          </summary>
          <Items items={fate.items} />
        </details>
      ))}
    </div>
  )
}
