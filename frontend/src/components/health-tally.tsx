/** How many services have each verdict, worst first. */
import type { ReactElement } from 'react'
import type { VerdictName } from '../api/types'
import { Verdict, verdictLabels } from './verdict'

const worstFirst: VerdictName[] = ['failed', 'degraded', 'unknown', 'progressing', 'suspended', 'healthy']

export function HealthTally({ counts }: { counts: Partial<Record<VerdictName, number>> }): ReactElement {
  return (
    <div className="tally small">
      {worstFirst
        .filter((verdict) => counts[verdict])
        .map((verdict) => (
          <Verdict key={verdict} verdict={verdict}>
            {counts[verdict]} {verdictLabels[verdict].toLowerCase()}
          </Verdict>
        ))}
    </div>
  )
}
