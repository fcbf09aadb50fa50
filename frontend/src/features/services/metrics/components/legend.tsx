/** A plot's legend, with the values at the cursor, else the newest. */
import type { ReactElement } from 'react'
import type { MetricPanel } from '../../../../api/types'
import { MiddleEllipsis } from '../../../../components/middle-ellipsis'
import { type SharedCursor, useCursorAt } from '../../../../lib/cursor'
import type { PlotLine } from '../rules/lines'
import { timeText } from '../rules/summary'
import { formatValue } from '../rules/units'

export function Legend({
  lines,
  unit,
  times,
  newest,
  cursor,
  isFar,
}: {
  lines: PlotLine[]
  unit: MetricPanel['unit']
  times: number[]
  newest: number
  cursor: SharedCursor
  isFar: (line: PlotLine) => boolean
}): ReactElement {
  const at = useCursorAt(cursor)
  const place = Math.min(at ?? newest, times.length - 1)
  return (
    <div className="legend">
      <ul>
        {lines.map((line, index) => (
          <li key={index} title={line.label} className={line.hue === 0 ? 'wide' : undefined}>
            <svg viewBox="0 0 22 4" aria-hidden="true" className={`hue-${line.hue}`}>
              <path d="M0 2H22" strokeDasharray={line.dash.join(' ')} />
            </svg>
            <MiddleEllipsis text={line.label} />
            <b className="num">{formatValue(line.values[place], unit)}</b>
            {isFar(line) && <span className="faint">above the graph</span>}
          </li>
        ))}
      </ul>
      <span className="num faint at">{timeText(times[place] ?? 0, Date.now())}</span>
    </div>
  )
}
