/** For providers: a month's usage of their packages by organization, and the prices of the plans. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { useNavigate, useParams, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { apiUrl } from '../../api/client'
import type { ProviderMonthUsage } from '../../api/types'
import { PageHead } from '../../components/page'
import { Empty, QueryView, SkeletonCard } from '../../components/states'
import { providerUsageQuery } from './api/usage'
import { MonthChoice } from './components/month-choice'
import { PricesCard } from './components/prices-card'
import { type Column, UsageTable } from './components/usage-table'
import { usageTexts } from './rules/texts'
import { monthName } from './rules/usage'

const columns: Column<ProviderMonthUsage['lines'][number]>[] = [
  { title: 'Organization', cell: (line) => line.organization },
  { title: 'Package', cell: (line) => line.package },
  { title: 'Plan', cell: (line) => line.plan || usageTexts.keptData },
]

export function ProviderUsagePage(): ReactElement {
  const { provider } = useParams({ from: '/app/p/$provider/usage' })
  const navigate = useNavigate()
  const { month } = useSearch({ from: '/app/p/$provider/usage' })
  const query = useQuery(providerUsageQuery(provider, month))
  return (
    <>
      <PageHead
        title="Usage and prices"
        lead="Usage of your packages by organization, excluding practice clusters. Months start and end in UTC."
        acts={
          query.data && (
            <MonthChoice
              months={query.data.months}
              month={query.data.month}
              exportUrl={(month) =>
                apiUrl('/providers/{slug}/usage/export/', { path: { slug: provider }, query: { month } })
              }
              onMonth={(chosen) =>
                void navigate({ to: '/p/$provider/usage', params: { provider }, search: { month: chosen } })
              }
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
            <Empty title={`No usage of your packages in ${monthName(query.data?.month ?? '2026-01')}`}>
              An install on a real cluster appears here after a minute.
            </Empty>
          </section>
        }
      >
        {(found) => <UsageTable found={found} columns={columns} />}
      </QueryView>
      <PricesCard provider={provider} />
    </>
  )
}
