/** What the organization's services used in a month, and what that costs. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { apiUrl } from '../../api/client'
import type { MonthUsage } from '../../api/types'
import { PageHead } from '../../components/page'
import { Empty, QueryView, SkeletonCard } from '../../components/states'
import { useOrg } from '../../lib/session'
import { usageQuery } from './api/usage'
import { MonthChoice } from './components/month-choice'
import { StatementsCard } from './components/statements-card'
import { type Column, UsageTable } from './components/usage-table'
import { usageTexts } from './rules/texts'
import { monthName } from './rules/usage'

type Line = MonthUsage['lines'][number]

const columns = (org: string): Column<Line>[] => [
  {
    title: 'Service',
    cell: (line) => (
      <Link to="/o/$org/services/$id" params={{ org, id: line.service }}>
        {line.name}
      </Link>
    ),
  },
  {
    title: 'Cluster',
    cell: (line) => (
      <span>
        {line.cluster} {line.is_practice && <span className="tag">practice, free</span>}
      </span>
    ),
  },
  { title: 'Package', cell: (line) => line.package },
  { title: 'Plan', cell: (line) => line.plan || usageTexts.keptData },
]

export function UsagePage(): ReactElement {
  const org = useOrg()
  const navigate = useNavigate()
  const { month } = useSearch({ from: '/app/o/$org/usage' })
  const query = useQuery(usageQuery(org, month))
  return (
    <>
      <PageHead
        title="Usage"
        lead="What your services reserve on their clusters, by the minute. Months start and end in UTC."
        acts={
          query.data && (
            <MonthChoice
              months={query.data.months}
              month={query.data.month}
              exportUrl={(month) => apiUrl('/organizations/{org}/usage/export/', { path: { org }, query: { month } })}
              onMonth={(chosen) => void navigate({ to: '/o/$org/usage', params: { org }, search: { month: chosen } })}
            />
          )
        }
      />
      <QueryView
        query={query}
        what="the usage"
        skeleton={<SkeletonCard lines={6} />}
        isEmpty={(found) => found.lines.length === 0}
        empty={
          <section className="card">
            <Empty title={usageTexts.empty(monthName(query.data?.month ?? '2026-01'))}>
              A service appears here a minute after it was installed.
            </Empty>
          </section>
        }
      >
        {(found) => <UsageTable found={found} columns={columns(org)} />}
      </QueryView>
      {query.data && <StatementsCard org={org} month={query.data.month} />}
    </>
  )
}
