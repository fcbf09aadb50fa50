/** For providers: who runs their packages, and how available the managed services are. */
import '../../styles/ops.css'
import { infiniteQueryOptions, keepPreviousData, useInfiniteQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import { api, nextCursor } from '../../api/client'
import { PageHead } from '../../components/page'
import { SearchField } from '../../components/search-field'
import { ServiceLevelCells, ServiceLevelHead } from '../../components/service-level'
import { Empty, QueryView, ShowMore, Skeleton } from '../../components/states'
import { Verdict } from '../../components/verdict'
import { InstallsCard } from './components/installs-card'

const customersQuery = (slug: string, search: string) =>
  infiniteQueryOptions({
    queryKey: ['provider', slug, 'customers', search],
    queryFn: ({ pageParam: cursor, signal }) =>
      api.get('/providers/{slug}/customers/', { path: { slug }, query: { q: search, cursor }, signal }),
    initialPageParam: '',
    getNextPageParam: (page) => nextCursor(page),
    select: ({ pages }) => pages.flatMap((page) => page.results),
    placeholderData: keepPreviousData,
    refetchInterval: 60_000,
  })

export function CustomersPage(): ReactElement {
  const { provider } = useParams({ from: '/app/p/$provider/customers' })
  const [search, setSearch] = useState('')
  const query = useInfiniteQuery(customersQuery(provider, search))
  return (
    <>
      <PageHead
        title="Customers"
        lead="Who runs your packages, and the availability of the services that you manage in the last 30 days."
      />
      <div className="row">
        <SearchField label="Search customers" placeholder="Name" value={search} onChange={setSearch} />
      </div>
      <section className="card" aria-label="Customers">
        <QueryView
          query={query}
          what="the customers"
          skeleton={<Skeleton height="10rem" />}
          isEmpty={(customers) => customers.length === 0}
          empty={
            <Empty title={search ? 'No customer matches' : 'No customers on real clusters yet'}>
              An organization appears here once it installs one of your packages outside a practice cluster.
            </Empty>
          }
        >
          {(customers) => (
            <table className="flat wide">
              <ServiceLevelHead first={['Customer', 'Installs', 'Managed', 'Open incidents']} />
              <tbody>
                {customers.map((row) => (
                  <tr key={row.organization}>
                    <td className="break">
                      <Link to="/p/$provider/customers/$customer" params={{ provider, customer: row.organization }}>
                        {row.organization_name}
                      </Link>
                    </td>
                    <td className="num" data-l="Installs">
                      {row.installs}
                    </td>
                    <td className="num" data-l="Managed">
                      {row.managed_services}
                    </td>
                    <td className="num" data-l="Open incidents">
                      {row.open_incidents ? <Verdict verdict="failed">{row.open_incidents}</Verdict> : 0}
                    </td>
                    <ServiceLevelCells level={row.availability} isOfMany />
                  </tr>
                ))}
              </tbody>
            </table>
          )}
        </QueryView>
      </section>
      <ShowMore query={query} />
      {!query.isPending && <InstallsCard provider={provider} />}
    </>
  )
}
