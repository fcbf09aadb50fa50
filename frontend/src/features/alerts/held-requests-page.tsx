/** Inbox → Approvals: the requests that need a second person, or the one that a link names. */
import { useInfiniteQuery } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { api, nextCursor } from '../../api/client'
import { Empty, QueryView, ShowMore } from '../../components/states'
import { useOrg } from '../../lib/session'
import { HeldRequestCard } from './components/held-request-card'
import { InboxHead } from './components/inbox-head'

export function HeldRequestsPage(): ReactElement {
  const org = useOrg()
  const { request, all } = useSearch({ from: '/app/o/$org/inbox/approvals' })
  const navigate = useNavigate()
  const query = useInfiniteQuery({
    queryKey: ['org', org, 'approvals', { request, all }],
    queryFn: async ({ pageParam: cursor, signal }) =>
      request
        ? {
            next: null,
            results: [await api.get('/organizations/{org}/approvals/{id}/', { path: { org, id: request }, signal })],
          }
        : api.get('/organizations/{org}/approvals/', {
            path: { org },
            query: { state: all ? undefined : 'waiting', cursor },
            signal,
          }),
    initialPageParam: '',
    getNextPageParam: (page) => nextCursor(page),
    select: ({ pages }) => pages.flatMap((page) => page.results),
    // A list is not refreshed: another request could move under the pointer just before a click on Approve.
    refetchInterval: request ? 3000 : false,
    refetchOnWindowFocus: false,
    gcTime: 0,
  })
  return (
    <>
      <InboxHead org={org} />
      <div className="chips line" role="group" aria-label="State">
        {([undefined, true] as const).map((choice) => (
          <button
            key={String(choice)}
            type="button"
            className="chip"
            aria-pressed={!request && all === choice}
            onClick={() => void navigate({ to: '.', search: { all: choice } })}
          >
            {choice ? 'All' : 'Waiting'}
          </button>
        ))}
      </div>
      <QueryView
        query={query}
        what="requests"
        isEmpty={(rows) => rows.length === 0}
        empty={
          <section className="card">
            <Empty title="No pending approvals">
              An owner can require approval in the settings of a cluster. Requests then appear here.
            </Empty>
          </section>
        }
      >
        {(rows) => (
          <div className="stack">
            {rows.map((held) => (
              <HeldRequestCard key={held.id} org={org} held={held} />
            ))}
          </div>
        )}
      </QueryView>
      <ShowMore query={query} />
    </>
  )
}
