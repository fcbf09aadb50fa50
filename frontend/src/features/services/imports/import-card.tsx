/** An import that has not ended, above every tab of its service: its findings, its lag, and the next step. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { Service, ServiceImport } from '../../../api/types'
import { Button, ButtonLink } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { FindingItem } from '../../../components/finding'
import { ProblemPanel } from '../../../components/problem-panel'
import { TimeAgo } from '../../../components/time'
import { useFollow } from '../../../lib/follow'
import { bytes, duration } from '../../../lib/format'
import { isActive, operationTitle } from '../../../lib/operations'
import { useMayChange } from '../../../lib/session'
import { importQuery, isOpen, useCancelImport, useFinishImport, useStartImport } from '../api/imports'
import { useDialog } from '../use-dialog'

export interface ServiceProps {
  service: Service
  org: string
}
type Import = NonNullable<ServiceImport['latest']>

function stateOf({ stage, operation, follows, problem, lag_bytes, pause_seconds }: Import): string {
  if (operation && isActive(operation)) return `${operationTitle(operation)}.`
  const pause = `Writes will pause for about ${duration(pause_seconds ?? 0)} at the end.`
  if (stage === 'new') return 'The check has not passed.'
  if (stage === 'checked') return `Nothing is copied yet. ${pause}`
  if (stage === 'copying') return 'The source was not cleaned up. Start again, or cancel.'
  if (!follows) return `This is a trial copy, which the cut-over replaces. ${pause}`
  if (problem) return `It is not replicating from the source. ${problem}`
  return `It is replicating from the source${lag_bytes === null ? '' : `, ${bytes(lag_bytes)} behind`}. ${pause}`
}

function Steps({ service, org, latest }: ServiceProps & { latest: Import }): ReactElement {
  const { open } = useDialog()
  const [asked, setAsked] = useState<'finish' | 'cancel' | 'again' | 'abandon' | null>(null)
  const [start, finish, cancel] = [useStartImport(service.id), useFinishImport(service.id), useCancelImport(service.id)]
  const follow = useFollow(org)
  const close = () => setAsked(null)
  const copy = () => start.mutate({ check_only: false }, { onSuccess: close })
  const { stage, source } = latest
  const isIdle = !isActive(latest.operation)
  const isBegun = stage === 'copying' || stage === 'copied'
  const questions = {
    finish: {
      title: `Cut over to ${service.name}`,
      verb: 'Cut over',
      text: 'The source is made read-only where that is possible. What was written to this service so far may be lost.',
      request: finish,
      run: () => follow(finish.mutateAsync(undefined)),
    },
    again: {
      title: 'Start the import again',
      verb: 'Start again',
      text: 'The data of this service is replaced with a new copy of the source.',
      request: start,
      run: copy,
    },
    cancel: {
      title: 'Cancel the import',
      verb: 'Cancel the import',
      text: 'All that the import created on the source is removed. The copy stays, unless it is still being made.',
      request: cancel,
      run: () => cancel.mutate(false, { onSuccess: close }),
    },
    abandon: {
      title: 'End the import without its source',
      verb: 'End the import',
      text: 'Do this only if the source is gone, or you have cleaned it up yourself.',
      request: cancel,
      run: () => cancel.mutate(true, { onSuccess: close }),
    },
  }
  const question = asked && questions[asked]
  return (
    <div className="pad">
      <div className="row">
        {isIdle && stage === 'copied' && (
          <Button variant="main" onClick={() => setAsked('finish')}>
            Cut over
          </Button>
        )}
        {isIdle && source && stage === 'checked' && (
          <Button variant="main" busy={start.isPending} onClick={copy}>
            Start the copy
          </Button>
        )}
        {isIdle && source && isBegun && <Button onClick={() => setAsked('again')}>Start again</Button>}
        {(isIdle ? !isBegun : !source) && (
          <Button onClick={() => open({ do: 'import' })}>{isIdle ? 'Choose a source' : 'Send the file'}</Button>
        )}
        <Button onClick={() => setAsked('cancel')}>Cancel</Button>
        {latest.operation?.kind === 'cancel_import' && latest.operation.state === 'failed' && (
          <Button onClick={() => setAsked('abandon')}>The source is gone</Button>
        )}
      </div>
      {start.error && !asked && <ProblemPanel problem={start.error} alert />}
      {question && (
        <ConfirmDialog
          title={question.title}
          opened
          onClose={close}
          verb={question.verb}
          keep="Back"
          busy={question.request.isPending}
          problem={question.request.error}
          onConfirm={question.run}
        >
          <p>{question.text}</p>
        </ConfirmDialog>
      )}
    </div>
  )
}

export function ImportCard({ service, org }: ServiceProps): ReactElement | null {
  const latest = useQuery(importQuery(service.id)).data?.latest
  const mayChange = useMayChange()
  if (!latest || !isOpen(latest) || service.state !== 'present') return null
  const { operation, findings } = latest
  return (
    <section className="card" aria-labelledby="import">
      <header>
        <h2 id="import" className="break">
          Import from {latest.source || 'a dump file'}
        </h2>
        {operation && (
          <span className="end">
            <ButtonLink small to="/o/$org/operations/$id" params={{ org, id: operation.id }}>
              {operation.state === 'failed' ? 'See why it failed' : 'View operation'}
            </ButtonLink>
          </span>
        )}
      </header>
      <p className="pad break" role="status">
        {stateOf(latest)}
      </p>
      {latest.measured_at && (
        <p className="pad small dim">
          Measured <TimeAgo at={latest.measured_at} />
        </p>
      )}
      {findings.length > 0 && (
        <ul className="ticks pad">
          {findings.map((finding) => (
            <FindingItem key={finding.title} finding={finding} />
          ))}
        </ul>
      )}
      {mayChange && <Steps service={service} org={org} latest={latest} />}
    </section>
  )
}
