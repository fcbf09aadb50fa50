/** All clusters with their preflight verdicts; a cluster that cannot be selected is listed with the reason. */

import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Finding, PreflightResult } from '../../../api/types'
import { CopyButton } from '../../../components/copy-button'
import { Icon } from '../../../components/icon'
import { PracticeTag } from '../../../components/practice-tag'
import { QuotaLeft } from '../../../components/quota-left'
import { Skeleton } from '../../../components/states'
import { Fit, Verdict } from '../../../components/verdict'
import { valuesRefusal } from '../../../lib/preflight'
import { clustersQuery } from '../../../lib/subjects'
import { useIsSlow } from '../../../lib/use-is-slow'
import { bestFirst, canInstallOn } from '../rules/choice'
import { installTexts } from '../rules/texts'

type Checked = PreflightResult['clusters'][number]

export interface ClusterChoiceProps {
  org: string
  clusters: Checked[] | undefined
  chosen: string | null
  /** The cluster that has kept data for this name. */
  kept: string | null
  /** An environment has decided the cluster, which is then the only one listed. */
  isFixed: boolean
  checking: boolean
  isWaiting: boolean
  error: string | null
  onCluster: (id: string) => void
  onCheck: () => void
}

const worst = (findings: Finding[]): Finding | undefined =>
  findings.find((each) => each.level === 'error') ?? findings.find((each) => each.level === 'warning') ?? findings[0]

function FindingsSummary({ findings }: { findings: Finding[] }): ReactElement | null {
  const finding = worst(findings)
  if (!finding) return null
  if (valuesRefusal(findings)) return <p>Checked when the values are valid.</p>
  const more = /^(chart|share)\./.test(finding.code) && finding.detail ? finding.detail : finding.fix
  if (finding.level === 'note' || !more) return <p className="break">{finding.title}</p>
  return (
    <p className="break">
      {/[.!?]$/.test(finding.title) ? finding.title : `${finding.title}.`} {more}
    </p>
  )
}

/**
 * A cluster's radio option. A cluster that does not fit cannot be selected; if it is already selected, it stays so and
 * a button offers the best alternative.
 */
function Option({
  checked,
  clusters,
  picked,
  hasData,
  onCluster,
}: {
  checked: Checked
  clusters: Checked[]
  picked: boolean
  hasData: boolean
  onCluster: (id: string) => void
}): ReactElement {
  const { cluster, verdict, findings } = checked
  const fits = canInstallOn(checked)
  const summary = (
    <span>
      <b>{cluster.name}</b>
      <PracticeTag cluster={cluster} /> {hasData && <span className="tag">has the retained data</span>}
      <FindingsSummary findings={findings} />
    </span>
  )
  const manifest = findings.find((each) => each.manifest)?.manifest
  if (!fits && !picked)
    return (
      <div className="opt no">
        <span className="radio-gap" />
        <div>
          {summary}
          {manifest && <CopyButton text={manifest} label="Copy manifest" />}
        </div>
        <span className="side-txt">
          <Fit verdict="no" />
        </span>
      </div>
    )
  const [instead] = fits ? [] : bestFirst(clusters.filter(canInstallOn))
  return (
    <>
      <label className="opt">
        <input type="radio" name="cluster" value={cluster.id} checked={picked} onChange={() => onCluster(cluster.id)} />
        {summary}
        <span className="side-txt">
          {valuesRefusal(findings) ? (
            <Verdict verdict="unknown">{installTexts.notChecked}</Verdict>
          ) : (
            <Fit verdict={verdict} />
          )}
        </span>
      </label>
      {instead && (
        <p className="small">
          {hasData ? 'Another cluster does not have this data.' : 'Your choice is kept.'}{' '}
          <button type="button" className="link-btn" onClick={() => onCluster(instead.cluster.id)}>
            Use {instead.cluster.name} instead
          </button>
        </p>
      )}
    </>
  )
}

export function ClusterChoice({
  org,
  clusters,
  chosen,
  kept,
  isFixed,
  checking,
  isWaiting,
  error,
  onCluster,
  onCheck,
}: ClusterChoiceProps): ReactElement {
  const picked = useQuery(clustersQuery(org)).data?.results.find(({ id }) => id === chosen)
  const slow = useIsSlow(checking && !error)
  return (
    <>
      <p className="lead" role="status">
        {error ??
          (checking
            ? `${installTexts.checking}${slow ? ` ${installTexts.slow}` : ''}`
            : isWaiting
              ? installTexts.checksWait
              : 'Checked against your choices.')}{' '}
        {(!checking || slow) && !isWaiting && (
          <button type="button" className="link-btn" onClick={onCheck}>
            {checking || error ? 'Retry' : 'Check again'}
          </button>
        )}
      </p>
      <div className={`pick${checking && clusters ? ' stale' : ''}`}>
        {!clusters &&
          !error &&
          !isWaiting &&
          [1, 2].map((n) => (
            <div key={n} className="opt no">
              <span />
              <Skeleton height="2.4rem" />
            </div>
          ))}
        {clusters?.map((each) => (
          <Option
            key={each.cluster.id}
            checked={each}
            clusters={clusters}
            picked={each.cluster.id === chosen}
            hasData={each.cluster.id === kept}
            onCluster={onCluster}
          />
        ))}
        {clusters?.length === 0 && (
          <p className="dim">You have no cluster yet. Connect one, and your choices here are kept.</p>
        )}
        {!isFixed && (
          <Link className="btn quiet pick-more" to="/o/$org/clusters/new" params={{ org }}>
            <Icon name="plus" />
            Connect {clusters?.length ? 'another' : 'a'} cluster
          </Link>
        )}
      </div>
      {picked?.is_guest && <QuotaLeft org={org} cluster={picked.id} />}
      {picked?.needs_approval && <p className="small dim">An install on {picked.name} requires approval.</p>}
    </>
  )
}
