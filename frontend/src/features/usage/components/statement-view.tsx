/** A monthly statement, as both the provider and the customer see it. */
import type { ReactElement } from 'react'
import type { MonthlyStatement } from '../../../api/types'
import { ServiceLevelCells, ServiceLevelHead } from '../../../components/service-level'
import { usageTexts } from '../rules/texts'
import { monthName } from '../rules/usage'
import { MonthChoice } from './month-choice'
import { type Column, UsageTable } from './usage-table'

const columns: Column<MonthlyStatement['lines'][number]>[] = [
  { title: 'Package', cell: (line) => line.package },
  { title: 'Plan', cell: (line) => line.plan || (line.hours ? '–' : usageTexts.keptData) },
]
const days = new Intl.DateTimeFormat('en', { month: 'short', day: 'numeric', timeZone: 'UTC' })

export function StatementView({
  statement,
  exportUrl,
  onMonth,
}: {
  statement: MonthlyStatement
  exportUrl: (month: string) => string
  onMonth: (month: string) => void
}): ReactElement {
  const { month, months, lines, total, services } = statement
  return (
    <section className="stack" aria-label="Statement">
      <div className="row apart">
        <h2>
          Statement for {monthName(month)} <span className="tag">{statement.is_final ? 'final' : 'provisional'}</span>
        </h2>
        <div className="row">
          <MonthChoice months={months} month={month} exportUrl={exportUrl} onMonth={onMonth} />
        </div>
      </div>
      <p className="dim break">
        {statement.provider_name} and {statement.organization_name} see the same statement. Months start and end in UTC.
      </p>
      {lines.length > 0 ? (
        <UsageTable found={{ lines, total, cut: false }} columns={columns} />
      ) : (
        <div className="card">
          <p className="pad dim">{usageTexts.empty(monthName(month))}.</p>
        </div>
      )}
      <div className="card">
        {services.length === 0 ? (
          <p className="pad dim">No managed service was observed in this month.</p>
        ) : (
          <table className="flat wide">
            <ServiceLevelHead first={['Managed service', 'Period']} />
            <tbody>
              {services.map((service, place) => (
                <tr key={place}>
                  <td className="break">
                    {service.name}
                    <div className="small dim">
                      {service.package} {service.plan}
                    </div>
                  </td>
                  <td data-l="Period">
                    {days.formatRange(Date.parse(service.managed_from), Date.parse(service.managed_until) - 1)}
                  </td>
                  <ServiceLevelCells level={service.availability} />
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </div>
    </section>
  )
}
