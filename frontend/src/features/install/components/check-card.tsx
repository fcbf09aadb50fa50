/** Preflight findings for the selected cluster, or why it cannot be checked. */

import type { ReactElement } from 'react'
import type { PreflightResult } from '../../../api/types'
import { FindingItem } from '../../../components/finding'
import { VerdictIcon } from '../../../components/icon'
import { PriceNote } from '../../../components/price'
import { Skeleton } from '../../../components/states'
import { count, requestsText } from '../../../lib/format'
import { valuesRefusal } from '../../../lib/preflight'
import { installTexts } from '../rules/texts'

type Checked = PreflightResult['clusters'][number]
const rank = { error: 0, warning: 1, note: 2 }

export interface CheckCardProps {
  clusters: Checked[] | undefined
  checked: Checked | null
  takes: Checked['requests']
  refusal: string | null
  valid: boolean
  checking: boolean
  /** The first check has not started, because it needs a name or valid values. */
  isWaiting: boolean
  hasSourceProblem: boolean
}

/** The text shown while there is no cluster to check. */
function absence({ clusters, isWaiting }: CheckCardProps): string {
  if (isWaiting) return installTexts.checksWait
  if (!clusters) return 'Your clusters could not be checked.'
  return clusters.length === 0 ? 'Connect a cluster to run the checks.' : installTexts.fitsNowhere
}

function Findings(props: CheckCardProps & { checked: Checked }): ReactElement {
  const { checked, refusal, valid, checking, hasSourceProblem } = props
  if (valuesRefusal(checked.findings)) {
    return (
      <ul className={`ticks${checking ? ' stale' : ''}`}>
        {refusal && valid && (
          <li>
            <VerdictIcon verdict="failed" label="Error" />
            <span className="grow break">{refusal}</span>
          </li>
        )}
        <li>
          <VerdictIcon verdict="unknown" />
          <span>The cluster is checked when the values are valid.</span>
        </li>
      </ul>
    )
  }
  return (
    <ul className={`ticks${checking || !valid ? ' stale' : ''}`}>
      {hasSourceProblem && (
        <li>
          <VerdictIcon verdict="degraded" label="Warning" />
          <span>The build may fail. The reason is shown below the repository URL.</span>
        </li>
      )}
      {!hasSourceProblem && checked.findings.every((each) => each.level === 'note') && (
        <li>
          <VerdictIcon verdict="healthy" />
          <span>No problems found. Permissions, capacity, storage and policies were checked.</span>
        </li>
      )}
      {[...checked.findings]
        .sort((a, b) => rank[a.level] - rank[b.level])
        .map((finding, i) => (
          <FindingItem key={`${finding.code}${i}`} finding={finding} />
        ))}
    </ul>
  )
}

export function CheckCard(props: CheckCardProps): ReactElement {
  const { checked, takes, checking } = props
  return (
    <section className="card" aria-busy={checking}>
      <header>
        <h2>Checks</h2>
        {checked && <span className="faint small">{checked.cluster.name}</span>}
      </header>
      <div className="pad">
        {!checked && checking && (
          <div className="stack">
            {[1, 2, 3].map((n) => (
              <Skeleton key={n} />
            ))}
          </div>
        )}
        {!checked && !checking && <p className="dim">{absence(props)}</p>}
        {checked && <Findings {...props} checked={checked} />}
        {takes && (
          <p className="small dim check-sum">
            Requests {[requestsText(takes), count(takes.pods, 'pod')].filter(Boolean).join(', ')}.
          </p>
        )}
        {checked?.price && (
          <div className={`check-sum${checking ? ' stale' : ''}`}>
            <PriceNote price={checked.price} />
          </div>
        )}
      </div>
    </section>
  )
}
