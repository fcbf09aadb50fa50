/** A version at the gate. */
import { Link } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { ModelVersion } from '../../../api/types'
import { Button } from '../../../components/button'
import { TimeAgo } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { count } from '../../../lib/format'
import { useMayChange, useMe } from '../../../lib/session'
import { useService } from '../use-service'
import { DecisionDialog } from './decision-dialog'
import { type Decision, decisionsFor, stages } from './rules/stages'

function Metrics({ metrics }: Pick<ModelVersion, 'metrics'>): ReactElement {
  const lines = Object.entries(metrics).map(([name, value]) => (
    <div key={name}>
      {name} {Number(value.toPrecision(4))}
    </div>
  ))
  if (lines.length <= 3) return <div>{lines.length > 0 ? lines : <span className="dim">None</span>}</div>
  return (
    <details>
      <summary>{lines.length} metrics</summary>
      {lines}
    </details>
  )
}

export function VersionRow({ version }: { version: ModelVersion }): ReactElement {
  const { service, org } = useService()
  const [decision, setDecision] = useState<Decision>()
  const { approvals, approvals_missing: missing, operation } = version
  const [verdict, word] = stages[version.stage]
  const offered = decisionsFor(version, useMe().email, ['failed', 'degraded'].includes(service.health.verdict))
  const mayDecide = useMayChange() && service.state === 'present'
  return (
    <tr>
      <td>
        <div>
          <b>Version {version.number}</b>
          <small className="block-line dim mono" title={version.digest}>
            {version.digest.slice(0, 12)}
          </small>
        </div>
      </td>
      <td data-l="Stage" className="break model-stage">
        <div>
          <Verdict verdict={verdict}>{word}</Verdict>{' '}
          <small className="dim">
            <TimeAgo at={version.since} />
          </small>
          <small className="block-line dim">
            {missing > 0
              ? `It needs ${count(missing, approvals.length > 0 ? 'more approval' : 'approval')}.`
              : version.reason}
          </small>
          {operation && (
            <Link className="small" to="/o/$org/operations/$id" params={{ org, id: operation }}>
              Show the operation
            </Link>
          )}
        </div>
      </td>
      <td data-l="Metrics" className="break">
        <Metrics metrics={version.metrics} />
      </td>
      <td data-l="Approved by" className="break">
        <div>
          {approvals.length === 0 && <span className="dim">Nobody</span>}
          {approvals.map(({ email, comment }) => (
            <div key={email}>
              {email}
              <small className="block-line dim">{comment}</small>
            </div>
          ))}
        </div>
      </td>
      <td className="right">
        <div className="row model-decisions">
          {mayDecide &&
            offered.map((one) => (
              <Button key={one} small onClick={() => setDecision(one)}>
                {one}
                <span className="vh"> version {version.number}</span>
              </Button>
            ))}
        </div>
        {decision && <DecisionDialog decision={decision} version={version} onClose={() => setDecision(undefined)} />}
      </td>
    </tr>
  )
}
