/** A request that needs a second person: its plan, and the decision. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import { api } from '../../../api/client'
import type { HeldRequest } from '../../../api/types'
import { Button, ButtonLink } from '../../../components/button'
import { FieldChanges } from '../../../components/changed-meanwhile'
import { CodeBlock } from '../../../components/code-block'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { TimeAgo, Until } from '../../../components/time'
import { capitalize } from '../../../lib/format'
import { useMe } from '../../../lib/session'

function PlannedStep({ step }: { step: HeldRequest['plan'][number] }): ReactElement {
  return (
    <div className="stack" style={{ '--gap': 'var(--aw-2)' }}>
      <p className="break">
        <b>{step.name}</b> on <b>{step.cluster}</b>: {step.summary}
      </p>
      <p className="small dim break" style={{ whiteSpace: 'pre-wrap' }}>
        {step.details.join('\n')}
      </p>
      {step.changes.length > 0 && <FieldChanges changes={step.changes} />}
      {step.values && (
        <>
          <p className="small dim">Resulting values</p>
          <CodeBlock text={step.values} label={`values of ${step.name}`} copy={false} />
        </>
      )}
    </div>
  )
}

export function HeldRequestCard({ org, held }: { org: string; held: HeldRequest }): ReactElement {
  const queryClient = useQueryClient()
  const navigate = useNavigate()
  const isOwn = useMe().email === held.requested_by
  const [comment, setComment] = useState('')
  const decide = useMutation({
    mutationFn: (verb: 'approve' | 'reject') =>
      api.post(`/organizations/{org}/approvals/{id}/${verb}/`, { path: { org, id: held.id }, body: { comment } }),
    onSuccess: async () => {
      await navigate({ to: '/o/$org/inbox/approvals', params: { org }, search: { request: held.id } })
      await queryClient.invalidateQueries()
    },
  })
  const button = (verb: 'approve' | 'reject') => ({
    busy: decide.isPending && decide.variables === verb,
    onClick: () => decide.mutate(verb),
  })
  return (
    <article className="card">
      <header>
        <h2 className="break">{held.name}</h2>
        <span className="tag" role="status">
          {held.state}
        </span>
      </header>
      <div className="pad stack">
        <p className="dim break">
          Requested by {held.requested_by}, <TimeAgo at={held.created_at} />.{' '}
          {held.state === 'waiting' && (
            <>
              The request is valid until <Until at={held.expires_at} />.
            </>
          )}
          {held.state === 'outdated' && 'Something has changed since, so nothing was done. It must be requested again.'}
          {held.decided_by && `${capitalize(held.state)} by ${held.decided_by}. `}
          {held.comment}
        </p>
        {held.plan.map((step, place) => (
          <PlannedStep key={place} step={step} />
        ))}
        {held.plan.length === 0 && <p className="small dim">Owners and members see its plan, and can approve it.</p>}
        {held.state === 'waiting' && held.plan.length > 0 && (
          <>
            <Field
              label="Comment (optional)"
              maxLength={300}
              value={comment}
              onChange={({ target }) => setComment(target.value)}
            />
            <div className="row">
              {!isOwn && (
                <Button variant="main" {...button('approve')}>
                  Approve
                </Button>
              )}
              <Button {...button('reject')}>{isOwn ? 'Withdraw' : 'Reject'}</Button>
              <span className="small dim">
                {isOwn ? 'Another member or owner must approve it.' : 'An approval takes effect at once.'}
              </span>
            </div>
          </>
        )}
        {held.operation && (
          <div className="row">
            <ButtonLink to="/o/$org/operations/$id" params={{ org, id: held.operation }}>
              Open the operation
            </ButtonLink>
          </div>
        )}
        {held.service && held.state === 'approved' && (
          <div className="row">
            <ButtonLink to="/o/$org/services/$id/connect" params={{ org, id: held.service }}>
              Connect
            </ButtonLink>
            <span className="small dim">
              Access until <Until at={held.expires_at} />
            </span>
          </div>
        )}
        {decide.error ? <ProblemPanel problem={decide.error} alert /> : null}
      </div>
    </article>
  )
}
