/** Well-known public repositories, each added with one click. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { asProblem } from '../../../api/client'
import type { Repository, Suggestion } from '../../../api/types'
import { Button } from '../../../components/button'
import { suggestionsQuery, useRepositories } from '../api/repositories'
import { repositoryTexts } from '../rules/texts'

function Line({ org, item }: { org: string; item: Suggestion }): ReactElement {
  const { add } = useRepositories(org)
  const { name, url, charts } = item
  return (
    <tr>
      <td>
        <b>{item.title}</b>
        <div className="small dim">{item.summary}</div>
        {add.error && (
          <div className="small break" role="alert">
            {asProblem(add.error).detail}
          </div>
        )}
      </td>
      <td data-l="Address" className="small dim break">
        {url}
      </td>
      <td className="right">
        <Button
          small
          busy={add.isPending}
          aria-label={`Add ${item.title}`}
          onClick={() => add.mutate({ name, url, ...(charts.length > 0 ? { charts } : {}) })}
        >
          Add
        </Button>
      </td>
    </tr>
  )
}

export function SuggestionsCard({ org, rows }: { org: string; rows: Repository[] }): ReactElement | null {
  const { data = [] } = useQuery(suggestionsQuery)
  const known = new Set(rows.flatMap((row) => [row.url, row.organization === org ? row.name : '']))
  const left = data.filter((each) => !known.has(each.url) && !known.has(each.name))
  if (left.length === 0) return null
  return (
    <section className="card" aria-labelledby="suggestions">
      <header>
        <h2 id="suggestions">{repositoryTexts.wellKnown}</h2>
        <span className="faint small">public, maintained by third parties</span>
      </header>
      <table className="flat">
        <tbody>
          {left.map((item) => (
            <Line key={item.name} org={org} item={item} />
          ))}
        </tbody>
      </table>
    </section>
  )
}
