/** Why an operation failed, what was kept, and the remedies, best first. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement, ReactNode } from 'react'
import type { Operation, OperationProblem, Remedy, Service } from '../../../api/types'
import { Button, ButtonLink } from '../../../components/button'
import { ChangeProblem } from '../../../components/changed-meanwhile'
import { CodeBlock } from '../../../components/code-block'
import { CopyButton } from '../../../components/copy-button'
import { Icon, VerdictIcon } from '../../../components/icon'
import { useFollow } from '../../../lib/follow'
import { faultSentence, isProgramFault } from '../../../lib/operations'
import { isRetryAction, useRetry } from '../../../lib/retry'
import { useRollbackTarget } from '../../../lib/revisions'
import { historyPage } from '../../../lib/services'
import { useMayChange, useMayOperate } from '../../../lib/session'
import { serviceQuery, stackQuery } from '../../../lib/subjects'
import { useRollback } from '../api/rollback'
import { addedDetail, orderedRemedies } from '../rules/failure'
import { supportText } from '../rules/support'
import { operationTexts } from '../rules/texts'

/** The service that the operation is about, once it is loaded. */
function useSubject({ subject }: Operation): Service | undefined {
  return useQuery({ ...serviceQuery(subject.id ?? ''), enabled: subject.type === 'service' && subject.id !== null })
    .data
}

/** Who can fix it. What an app or a job runs is not its package's doing. */
function Fault({
  operation,
  problem,
  org,
}: {
  operation: Operation
  problem: OperationProblem
  org: string
}): ReactNode {
  const service = useSubject(operation)
  if (problem.code === 'probe.failed') return null
  if (!service?.has_variables || !isProgramFault(problem))
    return <p className="small dim">{faultSentence(problem.whose)}</p>
  const params = { org, id: service.id }
  return (
    <p className="small dim">
      The cause is probably in the code of your {service.is_job ? 'job' : 'app'}, its command or{' '}
      <Link to="/o/$org/services/$id/variables" params={params}>
        its variables
      </Link>
      .{' '}
      <Link to="/o/$org/services/$id/logs" params={params}>
        Read its logs
      </Link>
      .
    </p>
  )
}

function NextStep({
  way,
  operation,
  org,
  first,
  retry,
  rollback,
}: {
  way: Remedy
  operation: Operation
  org: string
  first: boolean
  retry: ReturnType<typeof useRetry>
  rollback: ReturnType<typeof useRollback>
}): ReactElement {
  const follow = useFollow(org)
  const id = operation.subject.id ?? ''
  // The failed member of a stack has the same name as its step.
  const failed = operation.steps.find((step) => step.state === 'failed')?.name
  const stack = useQuery({
    ...stackQuery(id),
    enabled: operation.subject.type === 'stack' && way.action === 'change',
  }).data
  const service = useSubject(operation)
  const revision = useRollbackTarget(operation)
  const member = stack?.members.find((each) => each.member === failed)
  const variant = first ? ('main' as const) : ('plain' as const)
  const button = () => {
    if (way.action === 'wait') return null
    if (operation.subject.type === 'cluster') {
      if (way.action === 'replace_credential')
        return (
          <ButtonLink variant={variant} to="/o/$org/clusters/$id" params={{ org, id }} search={{ do: 'credential' }}>
            Replace credential
          </ButtonLink>
        )
      if (way.action === 'retry' && operation.kind === 'register')
        return (
          <ButtonLink variant={variant} to="/o/$org/clusters/new" params={{ org }}>
            Connect again
          </ButtonLink>
        )
      return (
        <ButtonLink variant={variant} to="/o/$org/clusters/$id" params={{ org, id }}>
          Open the cluster
        </ButtonLink>
      )
    }
    if (operation.subject.type === 'copies')
      return (
        <ButtonLink variant={variant} to="/o/$org/services/$id/settings/availability" params={{ org, id }}>
          Open the copies
        </ButtonLink>
      )
    if (operation.subject.type === 'standby')
      return (
        <ButtonLink variant={variant} to="/o/$org/services/$id/settings/availability" params={{ org, id }}>
          Open the standby
        </ButtonLink>
      )
    if (operation.subject.type !== 'service' && operation.subject.type !== 'stack') return null
    if (way.action === 'retry') {
      return (
        <Button variant={variant} busy={retry.isPending} onClick={() => follow(retry.mutateAsync({}))}>
          Retry
        </Button>
      )
    }
    if (way.action === 'hook_timeout')
      return operation.subject.type === 'service' ? (
        <ButtonLink variant={variant} to="/o/$org/services/$id" params={{ org, id }} search={{ do: 'retry' }}>
          Set the timeout
        </ButtonLink>
      ) : null
    const { action } = way
    if (isRetryAction(action)) {
      return operation.subject.type === 'service' ? (
        <Button variant={variant} busy={retry.isPending} onClick={() => follow(retry.mutateAsync({ way: action }))}>
          {way.title}
        </Button>
      ) : null
    }
    if (operation.subject.type === 'stack' && way.action === 'change')
      return member ? (
        <ButtonLink
          variant={variant}
          to="/o/$org/services/$id/settings/configuration"
          params={{ org, id: member.id }}
          search={{ do: 'change' }}
        >
          Change values
        </ButtonLink>
      ) : null
    if (operation.subject.type === 'stack')
      return way.action === 'uninstall' ? (
        <ButtonLink variant={variant} to="/o/$org/stacks/$id" params={{ org, id }} search={{ do: 'uninstall' }}>
          Uninstall
        </ButtonLink>
      ) : null
    if (way.action === 'change')
      return (
        <ButtonLink
          variant={variant}
          to="/o/$org/services/$id/settings/configuration"
          params={{ org, id }}
          search={{ do: 'change' }}
        >
          Change values
        </ButtonLink>
      )
    if (way.action === 'restart')
      return (
        <ButtonLink variant={variant} to="/o/$org/services/$id" params={{ org, id }} search={{ do: 'restart' }}>
          Restart
        </ButtonLink>
      )
    if (way.action === 'procedure')
      return (
        <ButtonLink variant={variant} to="/o/$org/services/$id" params={{ org, id }}>
          Open the service
        </ButtonLink>
      )

    if (way.action === 'rollback' && revision !== undefined)
      return (
        <Button variant={variant} busy={rollback.isPending} onClick={() => follow(rollback.mutateAsync({ revision }))}>
          Roll back
        </Button>
      )
    if (way.action === 'rollback')
      return (
        <ButtonLink variant={variant} to={historyPage(service ?? {})} params={{ org, id }}>
          Choose a revision
        </ButtonLink>
      )
    if (way.action === 'uninstall')
      return (
        <ButtonLink variant={variant} to="/o/$org/services/$id" params={{ org, id }} search={{ do: 'uninstall' }}>
          Uninstall
        </ButtonLink>
      )
    return null
  }
  return (
    <li>
      <div>
        <b>{way.title}</b>
        {way.detail && <p>{way.detail}</p>}
        {way.manifest && <CodeBlock text={way.manifest} label="manifest" />}
      </div>
      {button()}
    </li>
  )
}

function ClusterOutput({ operation, problem }: { operation: Operation; problem: OperationProblem }): ReactElement {
  const cause = problem.cause
  return (
    <details className="card" open={cause !== null}>
      <summary className="pad">
        <Icon name="right" className="chev" />
        <h2>{operationTexts.clusterMessage}</h2>
        <span className="faint small">for cluster administrators</span>
      </summary>
      <div className="row pad" style={{ paddingTop: 0 }}>
        <CopyButton text={supportText(operation)} label="Copy for support" />
        <span className="faint small">
          code <code>{problem.code}</code>
        </span>
      </div>
      {cause ? (
        <div className="log" role="region" aria-label={operationTexts.clusterMessage} tabIndex={0}>
          <div className="bad event">
            <span>
              {cause.kind} {cause.name}
            </span>
            <span>
              {cause.reason && cause.reason !== problem.code && `${cause.reason}: `}
              {cause.message}
            </span>
          </div>
          {cause.log_tail.map((line, index) => (
            <div className="event" key={index}>
              <span>{index === 0 ? 'last log lines' : ''}</span>
              <span>{line}</span>
            </div>
          ))}
        </div>
      ) : (
        <p className="pad dim" style={{ paddingTop: 0 }}>
          The cluster gave no details.
        </p>
      )}
    </details>
  )
}

const operatorActions = ['wait', 'retry', 'hook_timeout', 'restart', 'procedure']

export function Cause({ operation, org }: { operation: Operation; org: string }): ReactElement | null {
  const mayChange = useMayChange()
  const mayOperate = useMayOperate() && operation.subject.type === 'service'
  const mayTake = (way: Remedy) => mayChange || (mayOperate && operatorActions.includes(way.action))
  const follow = useFollow(org)
  const retry = useRetry(operation)
  const rollback = useRollback(operation)
  const problem = operation.error
  if (!problem) return null
  const detail = addedDetail(problem)
  return (
    <section className="cause stack" aria-labelledby="why">
      <div className="row top-row">
        <span className="big-shape">
          <VerdictIcon verdict="failed" />
        </span>
        <div className="grow">
          <h2 id="why">{problem.title}</h2>
          {detail && <p className="dim break">{detail}</p>}
          <Fault operation={operation} problem={problem} org={org} />
          {problem.kept && (
            <p className="small">
              <b>Current state:</b> {problem.kept}
            </p>
          )}
        </div>
      </div>
      {problem.next.length > 0 && (
        <div>
          <h3>What you can do</h3>
          {!problem.next.every(mayTake) && (
            <p className="small dim">Ask an owner or a member for the steps that have no button.</p>
          )}
          <ul className="ways">
            {orderedRemedies(problem.next).map((way, index) =>
              mayTake(way) ? (
                <NextStep
                  key={way.action + index}
                  way={way}
                  operation={operation}
                  org={org}
                  first={index === 0}
                  retry={retry}
                  rollback={rollback}
                />
              ) : (
                <li key={way.action + index}>
                  <div>
                    <b>{way.title}</b>
                    <p>{way.detail}</p>
                    {way.manifest && <CodeBlock text={way.manifest} label="manifest" />}
                  </div>
                </li>
              ),
            )}
          </ul>
        </div>
      )}
      {retry.error ? (
        <ChangeProblem
          problem={retry.error}
          onTop={(newer) => follow(retry.mutateAsync({ ...retry.variables, newer }))}
        />
      ) : null}
      {rollback.error ? (
        <ChangeProblem
          problem={rollback.error}
          onTop={(newer) => follow(rollback.mutateAsync({ revision: rollback.variables?.revision ?? 1, newer }))}
        />
      ) : null}
    </section>
  )
}

export { ClusterOutput }
