/** Log line and error counts over time; hatched where the count is unknown. */
import type { ReactElement } from 'react'
import type { LogCounts } from '../../../../api/types'
import type { AxisBounds } from '../rules/lanes'

const height = 28

export function LogLane({
  logs,
  ends: [from, to],
}: {
  logs: LogCounts | null | 'failed'
  ends: AxisBounds
}): ReactElement {
  if (logs === null) return <div className="lane logged waiting">Counting lines…</div>
  if (logs === 'failed' || logs.state === 'unreachable') return <div className="lane logged unread">Unavailable</div>
  if (logs.state === 'no_lines') return <div className="lane logged unread">No lines retained</div>
  const most = Math.max(...logs.lines.map((count) => count ?? 0), 1)
  const seconds = (to - from) / 1000 // browsers clip coordinates beyond 33 million, so milliseconds cannot be used
  const bar = (counts: (number | null)[], name: string) =>
    counts.map((count, at) => {
      const tall = count ? Math.max((count / most) * height, 1.5) : 0
      const x = (logs.times[at] ?? 0) - from / 1000
      return count ? (
        <rect key={`${name}${x}`} className={name} x={x} y={height - tall} width={logs.step} height={tall} />
      ) : null
    })
  const unknown = Math.min(Math.max(((logs.known_from ?? 0) * 1000 - from) / (to - from), 0), 1)
  return (
    <div className="lane logged">
      {unknown > 0 && (
        <i
          className="unknown"
          style={{ width: `${unknown * 100}%` }}
          title="Line counts are unavailable for this period"
        />
      )}
      <svg viewBox={`0 0 ${seconds} ${height}`} preserveAspectRatio="none" aria-hidden="true">
        {bar(logs.lines, 'lines')}
        {bar(logs.errors, 'errors')}
      </svg>
    </div>
  )
}
