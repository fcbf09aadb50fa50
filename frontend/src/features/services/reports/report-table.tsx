/** The rows of a report, with an action for each. */
import type { ReactElement, ReactNode } from 'react'
import type { Report } from '../../../api/types'
import { TableHead } from '../../../components/table-head'
import { bytes, duration } from '../../../lib/format'

type Row = Report['rows'][number]

function formatted(kind: string, text: string): string {
  const number = Number(text)
  if (text === '' || !Number.isFinite(number)) return text
  if (kind === 'bytes') return bytes(number)
  if (kind === 'seconds') return number < 1 ? `${Number((number * 1000).toPrecision(3))} ms` : duration(number)
  return kind === 'number' ? number.toLocaleString('en') : text
}

export function ReportTable({ report, action }: { report: Report; action: (row: Row) => ReactNode }): ReactElement {
  if (report.rows.length === 0) return <p className="pad dim">There are none now.</p>
  return (
    <>
      {report.hides_statements && (
        <p className="pad dim">Statements are shown only to those who may reveal this service’s credentials.</p>
      )}
      <table className="flat report">
        <TableHead columns={report.columns.map(({ title }) => title)} />
        <tbody>
          {report.rows.map((row, number) => (
            <tr key={number}>
              {report.columns.map(({ title, kind }, place) => (
                <td key={title} data-l={place ? title : undefined} className={`is-${kind}`}>
                  {kind === 'statement' ? (
                    <code>{report.hides_statements ? 'hidden' : row.cells[place]}</code>
                  ) : (
                    formatted(kind, row.cells[place] ?? '')
                  )}
                </td>
              ))}
              <td className="right">{action(row)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  )
}
