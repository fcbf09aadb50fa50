/** The month picker and the download of its table. */
import type { ReactElement } from 'react'
import { monthName } from '../rules/usage'

export function MonthChoice({
  months,
  month,
  exportUrl,
  onMonth,
}: {
  months: string[]
  month: string
  exportUrl: (month: string) => string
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
      <a className="btn" href={exportUrl(month)} download>
        Export as CSV
      </a>
    </>
  )
}
