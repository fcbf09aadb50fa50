/** "Verified 3 days ago: 510 000 rows", or that the drill failed or has not run. */
import type { ReactElement } from 'react'
import { TimeAgo } from '../../../components/time'
import { Verdict } from '../../../components/verdict'

export function DrillResult({
  at,
  counted,
  problem,
}: {
  at?: string | null
  counted?: string
  problem?: string
}): ReactElement {
  if (!at) return <span className="dim">Not verified</span>
  return (
    <span>
      <Verdict verdict={problem ? 'failed' : 'healthy'}>{problem ? 'Failed' : 'Verified'}</Verdict> <TimeAgo at={at} />
      {!problem && counted && `: ${counted.replace(/(\d) (?=\d)/g, '$1\u00a0')}`}
    </span>
  )
}
