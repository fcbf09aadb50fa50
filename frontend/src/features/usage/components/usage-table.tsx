/** Usage rows with their total; the first columns identify the owner. */
import type { ReactElement, ReactNode } from 'react'
import type { MonthUsage } from '../../../api/types'
import { amount, costs } from '../rules/usage'

type Amounts = MonthUsage['total']

export interface Column<Line> {
  title: string
  cell: (line: Line) => ReactNode
}

function Numbers({ of }: { of: Amounts }): ReactElement {
  return (
    <>
      <td className="num" data-l="Hours">
        {amount(of.hours)}
      </td>
      <td className="num" data-l="CPU hours">
        {amount(of.cpu_hours)}
      </td>
      <td className="num" data-l="Memory, GiB hours">
        {amount(of.memory_gib_hours)}
      </td>
      <td className="num" data-l="Storage, GiB hours">
        {amount(of.storage_gib_hours)}
      </td>
      <td className="num" data-l="Cost">
        {costs(of.costs) || '–'}
      </td>
    </>
  )
}

export function UsageTable<Line extends Amounts>({
  found,
  columns,
}: {
  found: { lines: Line[]; total: Amounts; cut: boolean }
  columns: Column<Line>[]
}): ReactElement {
  return (
    <section className="card">
      <table className="flat wide">
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column.title}>{column.title}</th>
            ))}
            <th>Hours</th>
            <th>CPU hours</th>
            <th>Memory, GiB hours</th>
            <th>Storage, GiB hours</th>
            <th>Cost</th>
          </tr>
        </thead>
        <tbody>
          {found.lines.map((line, place) => (
            <tr key={place}>
              {columns.map((column, index) => (
                <td key={column.title} data-l={index ? column.title : undefined} className="break">
                  {column.cell(line)}
                </td>
              ))}
              <Numbers of={line} />
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row" colSpan={columns.length}>
              Total
            </th>
            <Numbers of={found.total} />
          </tr>
        </tfoot>
      </table>
      {found.cut && (
        <p className="pad dim small">These are the largest items. The total and the export include all of them.</p>
      )}
    </section>
  )
}
