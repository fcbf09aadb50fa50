/** For providers: one customer's managed services and monthly statement. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { useNavigate, useParams, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { apiUrl } from '../../api/client'
import { PageHead } from '../../components/page'
import { QueryView, SkeletonCard } from '../../components/states'
import { ManagedServices } from '../support'
import { customerStatementQuery } from './api/statements'
import { StatementView } from './components/statement-view'

const route = '/p/$provider/customers/$customer'

export function CustomerPage(): ReactElement {
  const { provider, customer } = useParams({ from: `/app${route}` })
  const query = useQuery(customerStatementQuery(provider, customer, useSearch({ from: `/app${route}` }).month))
  const navigate = useNavigate({ from: route })
  return (
    <>
      <PageHead
        title={query.data?.organization_name ?? customer}
        crumbs={[{ label: 'Customers', link: { to: '/p/$provider/customers', params: { provider } } }]}
      />
      <section className="card" aria-labelledby="managed">
        <header>
          <h2 id="managed">Managed services</h2>
        </header>
        <div className="pad">
          <ManagedServices provider={provider} customer={customer} />
        </div>
      </section>
      <QueryView query={query} what="the statement" skeleton={<SkeletonCard lines={6} />}>
        {(statement) => (
          <StatementView
            statement={statement}
            exportUrl={(month) =>
              apiUrl('/providers/{slug}/customers/{customer}/statement/export/', {
                path: { slug: provider, customer },
                query: { month },
              })
            }
            onMonth={(month) => void navigate({ search: { month } })}
          />
        )}
      </QueryView>
    </>
  )
}
