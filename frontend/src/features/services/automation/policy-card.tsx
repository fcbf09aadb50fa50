/** The policies of one kind, each with its last and its next action. */
import { type ReactElement, useId, useState } from 'react'
import type { Automation, Policy, Values } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { ProblemPanel } from '../../../components/problem-panel'
import { TimeAgo } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { useMayOperate } from '../../../lib/session'
import { useContinuePolicy, useRemovePolicy } from '../api/policies'
import { useService } from '../use-service'
import type { PolicyForm } from './form-parts'
import { NextRuns, PolicyDialog } from './policy-dialog'
import { automationTexts, outcomeOf } from './rules/texts'

function Row({
  policy,
  isPaused,
  isPermanent,
  described,
  onChange,
}: {
  policy: Policy
  isPaused: boolean
  isPermanent?: boolean
  described?: { title: string; text: string }
  onChange?: () => void
}): ReactElement {
  const { service } = useService()
  const mayOperate = useMayOperate()
  const remove = useRemovePolicy(service.id)
  const goOn = useContinuePolicy(service.id)
  const [isAsking, setAsking] = useState(false)
  const { last_action: last, summary } = policy
  return (
    <div className="stack" role="group" aria-label={summary} style={{ '--gap': 'var(--aw-1)' }}>
      <b className="break">{described?.title ?? summary}</b>
      {described && <p className="dim">{described.text}</p>}
      {policy.stopped_at && <Verdict verdict="failed">{automationTexts.stopped}</Verdict>}
      {policy.is_leaving && <p>{automationTexts.leaving}</p>}
      {policy.note && <p className="break">{policy.note}</p>}
      {policy.kind === 'upkeep' && (
        <p className="small dim">
          Last complete run: {policy.completed_at ? <TimeAgo at={policy.completed_at} /> : 'none yet'}
        </p>
      )}
      {last && !(policy.completed_at && last.outcome === 'succeeded') && (
        <p className="small dim">
          Last: {outcomeOf(last).word.toLowerCase()}, <TimeAgo at={last.at} />
        </p>
      )}
      {!policy.stopped_at && !isPaused && <NextRuns runs={policy.next_runs} />}
      {mayOperate && (
        <div className="row">
          {(policy.stopped_at || policy.is_yielding) && (
            <Button small busy={goOn.isPending} onClick={() => goOn.mutate(policy.id)}>
              {' '}
              Resume
            </Button>
          )}
          {!policy.is_leaving && onChange && (
            <Button small onClick={onChange}>
              Change
            </Button>
          )}
          {!policy.is_leaving && !isPermanent && (
            <Button small variant="quiet" onClick={() => setAsking(true)}>
              Remove
            </Button>
          )}
        </div>
      )}
      {goOn.error ? <ProblemPanel problem={goOn.error} alert /> : null}
      <ConfirmDialog
        title="Remove this policy"
        opened={isAsking}
        verb="Remove"
        keep="Keep it"
        busy={remove.isPending}
        problem={remove.error}
        onClose={() => setAsking(false)}
        onConfirm={() => remove.mutate(policy.id, { onSuccess: () => setAsking(false) })}
      >
        {summary}. Without it, {service.name} stays as it is now.
      </ConfirmDialog>
    </div>
  )
}

export function PolicyCard({ form, automation }: { form: PolicyForm; automation: Automation }): ReactElement | null {
  const id = useId()
  const mayOperate = useMayOperate()
  const [editing, setEditing] = useState<{ policy?: Policy } | null>(null)
  const options = automation.options[form.kind] as Values | undefined
  const policies = automation.policies.filter(({ kind }) => kind === form.kind)
  if (!options && policies.length === 0) return null
  return (
    <section className="card" aria-labelledby={id}>
      <header>
        <h2 id={id}>{form.title}</h2>
        {mayOperate && options && !(form.isPermanent && policies.length > 0) && (
          <Button small className="end" aria-label={form.add} onClick={() => setEditing({})}>
            Add
          </Button>
        )}
      </header>
      <div className="pad stack">
        {policies.length === 0 && (
          <p className="dim">
            {form.purpose} {!mayOperate && automationTexts.whoMay}
          </p>
        )}
        {policies.map((policy) => (
          <div key={policy.id}>
            <Row
              policy={policy}
              isPaused={automation.pause !== null}
              isPermanent={form.isPermanent}
              described={options && form.describe?.(policy.spec, options)}
              onChange={options && (() => setEditing({ policy }))}
            />
          </div>
        ))}
      </div>
      {editing && options && (
        <PolicyDialog form={form} options={options} policy={editing.policy} onClose={() => setEditing(null)} />
      )}
    </section>
  )
}
