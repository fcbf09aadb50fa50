/** "Passed 3 days ago: 510 000 rows", or that the drill has only read the backup, has failed or has not run. */
import type { ReactElement } from 'react'
import { TimeAgo } from '../../../components/time'
import { Verdict } from '../../../components/verdict'

export function DrillResult({
  at,
  counted,
  problem,
  is_verified = true,
}: {
  at?: string | null
  counted?: string
  problem?: string
  is_verified?: boolean
}): ReactElement {
  if (!at) return <span className="dim">Not tested yet</span>
  const isOnlyRead = !problem && !is_verified
  return (
    <span>
      {isOnlyRead ? (
        'Read'
      ) : (
        <Verdict verdict={problem ? 'failed' : 'healthy'}>{problem ? 'Failed' : 'Passed'}</Verdict>
      )}{' '}
      <TimeAgo at={at} />
      {!problem && counted && `: ${counted.replace(/(\d) (?=\d)/g, '$1\u00a0')}`}
      {isOnlyRead && <small className="block-line dim">No server was started on it.</small>}
    </span>
  )
}
