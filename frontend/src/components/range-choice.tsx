/** The time range picker. */
import type { ReactElement } from 'react'
import { dayAndTime } from '../lib/format'
import { type Range, rangeLabels, ranges, type TimeSpan } from '../lib/time-span'
import { Icon } from './icon'

export function RangeChoice({ view, choose }: { view: TimeSpan; choose: (view: TimeSpan) => void }): ReactElement {
  const { range = '1h', from, to } = view
  const now = Date.now()
  const timeText = (at: string) => dayAndTime(new Date(at), now)
  return (
    <div className="chips line" role="group" aria-label="Time range">
      {(Object.keys(ranges) as Range[]).map((each) => (
        <button
          key={each}
          type="button"
          className="chip num"
          aria-pressed={!from && each === range}
          onClick={() => choose({ range: each })}
        >
          {rangeLabels[each]}
        </button>
      ))}
      {from && to && (
        <button
          type="button"
          className="chip num"
          aria-pressed="true"
          aria-label={`${timeText(from)} – ${timeText(to)}, back to the last ${rangeLabels[range]}`}
          onClick={() => choose({ range })}
        >
          {timeText(from)} – {timeText(to)}
          <Icon name="x" />
        </button>
      )}
    </div>
  )
}
