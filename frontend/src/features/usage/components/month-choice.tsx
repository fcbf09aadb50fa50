/** The month picker and the download of its table. */
import type { ReactElement } from 'react'
import { apiUrl } from '../../../api/client'
import { monthName } from '../rules/usage'

export function MonthChoice({
  months,
  month,
  exported,
  onMonth,
}: {
  months: string[]
  month: string
  exported: string
  onMonth: (month: string) => void
}): ReactElement {
  const known = months.includes(month) ? months : [month, ...months]
  return (
    <>
      <label className="row small">
        Month
        <select className="in" value={month} onChange={(event) => onMonth(event.target.value)}>
          {known.map((each) => (
            <option key={each} value={each}>
              {monthName(each)}
            </option>
          ))}
        </select>
      </label>
      <a className="btn" href={apiUrl(`${exported}?month=${month}`)} download>
        Export as CSV
      </a>
    </>
  )
}
