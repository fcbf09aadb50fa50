/** A panel's values as a table, newest first: all series, including those that the plot aggregates. */
import type { ReactElement } from 'react'
import type { MetricPanel } from '../../../../api/types'
import { timeText } from '../rules/summary'
import { formatValue } from '../rules/units'

export function PanelTable({ panel, times }: { panel: MetricPanel; times: number[] }): ReactElement {
  const now = Date.now()
  const rows = times.map((time, at) => ({ time, at })).reverse()
  return (
    <div className="panel-table" role="region" aria-label={`${panel.title} as a table`} tabIndex={0}>
      <table className="num">
        <thead>
          <tr>
            <th scope="col">Time</th>
            {panel.series.map((one, index) => (
              <th key={index} scope="col">
                {one.label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ time, at }) => (
            <tr key={time}>
              <th scope="row">{timeText(time, now)}</th>
              {panel.series.map((one, index) => (
                <td key={index}>{formatValue(one.values[at], panel.unit)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
