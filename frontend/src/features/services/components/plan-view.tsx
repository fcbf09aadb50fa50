/** What a change would do: errors with remedies, or the affected objects, worst first. */

import type { ReactElement } from 'react'
import type { PlanResult } from '../../../api/types'
import { FieldChanges } from '../../../components/changed-meanwhile'
import { Diff } from '../../../components/diff'
import { Icon, VerdictIcon } from '../../../components/icon'
import { PriceNote } from '../../../components/price'
import { type PlanRow, summarizePlan } from '../rules/plan-summary'

const severities = { none: null, restart: 'degraded', data: 'failed' } as const
const severityLabels = { none: '', restart: 'Warning: pods stop or restart', data: 'Warning: affects data' }

function Row({ row }: { row: PlanRow }): ReactElement {
  const verdict = severities[row.severity]
  return (
    <details className="more">
      <summary>
        <Icon name="right" className="chev" />
        {verdict ? <VerdictIcon verdict={verdict} label={severityLabels[row.severity]} /> : null}
        <span className="grow break">{row.effect || `${row.action}: ${row.what}`}</span>
        <span className="end break">
          {row.action}, {row.what}
        </span>
      </summary>
      <div>
        {row.diff ? <Diff text={row.diff} label={`Diff of ${row.what}`} /> : <p className="dim">The whole object.</p>}
      </div>
    </details>
  )
}

export function PlanView({ plan }: { plan: PlanResult }): ReactElement {
  const summary = summarizePlan(plan)
  const asked = (plan.values ?? []).filter((change) => !change.to_default)
  const returning = (plan.values ?? []).filter((change) => change.to_default)
  return (
    <div className="stack plan-view">
      <div role="status">
        <h3>{summary.headline}</h3>
      </div>
      <PriceNote price={plan.price} />
      {asked.length > 0 && (
        <div>
          <p>
            <b>{asked.length === 1 ? 'This value changes' : `${asked.length} values change`}</b>
          </p>
          <FieldChanges changes={asked} />
        </div>
      )}
      {returning.length > 0 && (
        <div className="note v-degraded">
          <VerdictIcon verdict="degraded" />
          <div>
            <p>
              <b>
                {returning.length === 1
                  ? 'This value returns to its default'
                  : `${returning.length} values return to their defaults`}
              </b>
            </p>
            <FieldChanges changes={returning} />
          </div>
        </div>
      )}
      {summary.refusals.map((refusal) => (
        <div className="note v-failed" key={refusal.code + refusal.detail}>
          <VerdictIcon verdict="failed" label="Refused" />
          <div>
            <p>
              <b>{refusal.detail}</b>
            </p>
            {refusal.way && <p className="dim">{refusal.way}</p>}
          </div>
        </div>
      ))}
      {(plan.warnings ?? []).map((warning) => (
        <div className="note v-degraded" key={warning.code + warning.detail}>
          <VerdictIcon verdict="degraded" label="Warning" />
          <div>
            <p>
              <b>{warning.detail}</b>
            </p>
            {warning.way && <p className="dim break">{warning.way}</p>}
          </div>
        </div>
      ))}
      {summary.rows.length > 0 && (
        <div>
          {summary.rows.map((row) => (
            <Row key={row.key} row={row} />
          ))}
        </div>
      )}
      {summary.kind === 'nothing' && !plan.warnings?.some((warning) => warning.code === 'preflight.forbidden') && (
        <p className="dim">The service already matches these values.</p>
      )}
    </div>
  )
}
