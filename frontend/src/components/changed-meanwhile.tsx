/** Concurrent changes to a service, with the option to apply the user's change on top. */
import type { ReactElement } from 'react'
import { asProblem } from '../api/client'
import type { Edit, FieldChange } from '../api/types'
import { Button } from './button'
import { VerdictIcon } from './icon'
import { ProblemPanel } from './problem-panel'
import { Moment } from './time'

const shown = (value: unknown): string =>
  value === null || value === '' ? 'nothing' : typeof value === 'string' ? value : JSON.stringify(value)

/** "replicas: 1 → 3", one line per field. */
export function FieldChanges({ changes }: { changes: FieldChange[] }): ReactElement {
  return (
    <ul className="small">
      {changes.map((change) => (
        <li key={change.what + change.path} className="break">
          <code>{change.path || change.what}</code> {shown(change.before)} → {shown(change.after)}
        </li>
      ))}
    </ul>
  )
}

/** The error of a rejected change; on a conflict it shows who changed what and offers to continue. */
export function ChangeProblem({
  problem: thrown,
  onTop,
}: {
  problem: unknown
  onTop: (generation: number) => void
}): ReactElement {
  const problem = asProblem(thrown)
  const { generation, edits } = problem.more as { generation?: number; edits?: Edit[] }
  if (problem.code !== 'service.changed_meanwhile' || generation === undefined)
    return <ProblemPanel problem={thrown} alert />
  return (
    <section className="note v-degraded" role="alert">
      <VerdictIcon verdict="degraded" />
      <div className="grow stack" style={{ '--gap': 'var(--aw-2)' }}>
        <p>
          <b>{problem.title}</b>
        </p>
        {(edits ?? []).map((edit) => (
          <div key={edit.operation}>
            <p>
              {edit.by ?? 'Anywhere'}, <Moment at={edit.at} />: {edit.summary}
            </p>
            <FieldChanges changes={edit.changes} />
          </div>
        ))}
        <p className="dim">Your change was not applied.</p>
        <div className="row">
          <Button small style={{ whiteSpace: 'normal' }} onClick={() => onTop(generation)}>
            Apply my change to the latest values
          </Button>
        </div>
      </div>
    </section>
  )
}
