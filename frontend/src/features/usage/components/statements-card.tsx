/** Links to an organization's statement from each of its providers. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { QueryView, Skeleton } from '../../../components/states'
import { statementProvidersQuery } from '../api/statements'

export function StatementsCard({ org, month }: { org: string; month: string }): ReactElement {
  const query = useQuery(statementProvidersQuery(org))
  return (
    <section className="card" aria-labelledby="statements">
      <header>
        <h2 id="statements">Statements</h2>
        <span className="small dim">Costs and availability by provider</span>
      </header>
      <div className="pad stack">
        <QueryView
          query={query}
          what="the statements"
          skeleton={<Skeleton />}
          isEmpty={(page) => page.results.length === 0}
          empty={<p className="dim">There are no statements yet. Practice clusters have none.</p>}
        >
          {(page) =>
            page.results.map(({ slug, name }) => (
              <p key={slug} className="break">
                <Link to="/o/$org/usage/statements/$from" params={{ org, from: slug }} search={{ month }}>
                  Statement from {name}
                </Link>
              </p>
            ))
          }
        </QueryView>
      </div>
    </section>
  )
}
