/** The table columns for availability against its target. */
import type { ReactElement } from 'react'
import type { ServiceLevel } from '../api/types'
import { count, duration } from '../lib/format'
import { Verdict } from './verdict'

export function ServiceLevelHead({ first }: { first: string[] }): ReactElement {
  const columns = [...first, 'Availability', 'Target', 'Downtime', 'Time to recover']
  return (
    <thead>
      <tr>
        {columns.map((column) => (
          <th key={column}>{column}</th>
        ))}
      </tr>
    </thead>
  )
}

/** With `isOfMany`, it says how many services have missed their target. */
export function ServiceLevelCells({ level, isOfMany }: { level: ServiceLevel; isOfMany?: boolean }): ReactElement {
  const { percent, targets, below_target: below, outages, seconds_to_recover: recovery } = level
  const missed = isOfMany ? `missed by ${count(below, 'service')}` : 'missed'
  const downtime = outages ? `${duration(level.down_seconds)} in ${count(outages, 'outage')}` : 'none'
  return (
    <>
      <td className="num" data-l="Availability">
        {percent === null ? '–' : `${percent} %`}
      </td>
      <td data-l="Target">
        {targets.length === 0 ? (
          '–'
        ) : (
          <div>
            <div className="num">{targets.join(', ')} %</div>
            <Verdict verdict={below ? 'degraded' : 'healthy'}>{below ? missed : 'met'}</Verdict>
          </div>
        )}
      </td>
      <td className="num" data-l="Downtime">
        {percent === null ? '–' : downtime}
      </td>
      <td className="num" data-l="Time to recover">
        {recovery === null ? '–' : duration(recovery)}
      </td>
    </>
  )
}
