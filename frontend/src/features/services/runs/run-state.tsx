/** The state of a run, in the shape of a verdict. */
import type { ReactElement } from 'react'
import type { JobRun } from '../../../api/types'
import { Verdict } from '../../../components/verdict'
import { capitalize } from '../../../lib/format'

const verdicts = {
  pending: 'progressing',
  running: 'progressing',
  succeeded: 'healthy',
  failed: 'failed',
  stopped: 'suspended',
} as const

export function RunState({ state }: Pick<JobRun, 'state'>): ReactElement {
  return <Verdict verdict={verdicts[state]}>{capitalize(state)}</Verdict>
}
