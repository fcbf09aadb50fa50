/** A table that the server searches and pages; the search text is in the URL. */
import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { nextCursor } from '../../../api/client'
import { SearchField } from '../../../components/search-field'
import { Empty, QueryView, ShowMore } from '../../../components/states'
import { TableHead } from '../../../components/table-head'

export function SearchedTable<Row>({
  what,
  columns,
  load,
  children,
}: {
  what: 'people' | 'organizations'
  columns: string[]
  load: (request: {
    query: { q: string; cursor: string }
    signal: AbortSignal
  }) => Promise<{ results: Row[]; next: string | null }>
  children: (row: Row) => ReactElement
}): ReactElement {
  const { q = '' } = useSearch({ from: `/app/admin/${what}` })
  const navigate = useNavigate()
  const query = useInfiniteQuery({
    queryKey: ['admin', what, q],
    queryFn: ({ pageParam: cursor, signal }) => load({ query: { q, cursor }, signal }),
    initialPageParam: '',
    getNextPageParam: nextCursor,
    placeholderData: keepPreviousData,
    select: ({ pages }) => pages.flatMap((page) => page.results),
  })
  return (
    <>
      <div className="row list-filters">
        <SearchField
          label={`Search the ${what}`}
          placeholder={`Search the ${what}`}
          value={q}
          onChange={(text) => void navigate({ to: `/admin/${what}`, search: { q: text || undefined }, replace: true })}
        />
      </div>
      <QueryView query={query} what={`the ${what}`}>
        {(rows) => (
          <div className="card">
            {rows.length === 0 ? (
              <Empty title={`No ${what} match “${q}”`} />
            ) : (
              <table className="flat">
                <TableHead columns={columns} />
                <tbody>{rows.map(children)}</tbody>
              </table>
            )}
            <ShowMore query={query} />
          </div>
        )}
      </QueryView>
    </>
  )
}
