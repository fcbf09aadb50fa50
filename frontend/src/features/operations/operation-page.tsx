/** One operation: live while it runs, then a static record. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { Operation, OperationEvent } from '../../api/types'
import { Button, ButtonLink } from '../../components/button'
import { ChangeProblem } from '../../components/changed-meanwhile'
import { CodeBlock } from '../../components/code-block'
import { ConnectionLost } from '../../components/connection-lost'
import { ConfirmDialog } from '../../components/dialog'
import { MonitoringOffer } from '../../components/monitoring-offer'
import { OpenButton } from '../../components/open-button'
import { PageHead } from '../../components/page'
import { QueryView, SkeletonCard } from '../../components/states'
import { Moment } from '../../components/time'
import { OperationBadge } from '../../components/verdict'
import { useFollow } from '../../lib/follow'
import { useLacksMonitoring } from '../../lib/monitoring'
import { isFinal, operationTitle } from '../../lib/operations'
import { useRetry } from '../../lib/retry'
import { pagesQuery } from '../../lib/service-pages'
import { useMayChange, useMayOperate } from '../../lib/session'
import type { LineState } from '../../lib/sse'
import { clusterQuery, serviceQuery } from '../../lib/subjects'
import { useCancelOperation } from './api/cancel-operation'
import { useLiveOperation } from './api/live-operation'
import { Cause, ClusterOutput } from './components/cause'
import { OperationFacts } from './components/facts'
import { Log } from './components/log'
import { Steps } from './components/steps'
import { subjectOf } from './rules/subject'
import { operationTexts } from './rules/texts'

function Cancel({ operation }: { operation: Operation }): ReactElement | null {
  const [asking, setAsking] = useState(false)
  const cancel = useCancelOperation(operation.id)
  const mayOperate = useMayOperate()
  if (isFinal(operation.state) || !mayOperate) return null
  if (operation.state === 'cancelling') return <Button busy>Cancelling</Button>
  return (
    <>
      <Button
        disabled={!operation.can_cancel}
        aria-describedby={operation.can_cancel ? undefined : 'no-cancel'}
        onClick={() => setAsking(true)}
      >
        Cancel
      </Button>
      {!operation.can_cancel && (
        <span id="no-cancel" className="small faint">
          This step cannot be cancelled.
        </span>
      )}
      <ConfirmDialog
        title="Cancel this operation?"
        opened={asking}
        onClose={() => setAsking(false)}
        verb="Cancel operation"
        keep="Keep running"
        danger
        busy={cancel.isPending}
        problem={cancel.error}
        onConfirm={() => cancel.mutate(undefined, { onSuccess: () => setAsking(false) })}
      >
        <p>{operationTexts.cancelling}</p>
      </ConfirmDialog>
    </>
  )
}

/** The page of an environment, whose name as a subject is PROJECT/ENVIRONMENT. */
function environmentPage(org: string, name: string) {
  const [project = '', environment = ''] = name.split('/')
  return { to: '/o/$org/projects/$project/$environment', params: { org, project, environment } } as const
}

/** The link to the operation's subject. */
function SubjectLink({ operation, org }: { operation: Operation; org: string }): ReactElement | null {
  const { type, id, name } = operation.subject
  if (type === 'none') return null
  if (id === null || ['set', 'storage', 'sample'].includes(type) || (type === 'cluster' && operation.kind === 'remove'))
    return <>{name}</>
  if (type === 'environment') return <Link {...environmentPage(org, name)}>{name}</Link>
  if (type === 'stack')
    return (
      <Link to="/o/$org/stacks/$id" params={{ org, id }}>
        {name}
      </Link>
    )
  if (type === 'backups' || type === 'standby' || type === 'copies')
    return (
      <Link to={`/o/$org/services/$id/${type === 'copies' ? 'settings' : 'backups'}`} params={{ org, id }}>
        {name}
      </Link>
    )
  if (type === 'model')
    return (
      <Link to="/o/$org/services/$id/versions" params={{ org, id }}>
        {name}
      </Link>
    )
  if (type === 'volume')
    return (
      <Link to="/o/$org/volumes" params={{ org }}>
        {name}
      </Link>
    )
  return type === 'service' || type === 'import' || type === 'access' || type === 'upkeep' ? (
    <Link to="/o/$org/services/$id" params={{ org, id }}>
      {name}
    </Link>
  ) : (
    <Link to="/o/$org/clusters/$id" params={{ org, id }}>
      {name}
    </Link>
  )
}

function ToRuns({ service, org }: { service: string; org: string }): ReactElement {
  return (
    <ButtonLink variant="main" to="/o/$org/services/$id/runs" params={{ org, id: service }}>
      Open the runs
    </ButtonLink>
  )
}

/** Next steps for a newly installed service: open its web page, if any, or connect. */
function Installed({ service, org }: { service: string; org: string }): ReactElement {
  const { data: pages } = useQuery(pagesQuery(service))
  const isJob = useQuery(serviceQuery(service)).data?.is_job
  if (isJob) return <ToRuns service={service} org={org} />
  const opens = Boolean(pages?.results.length && !pages.refusal)
  return (
    <>
      {pages && <OpenButton pages={pages} />}
      <ButtonLink variant={opens ? 'plain' : 'main'} to="/o/$org/services/$id/connect" params={{ org, id: service }}>
        Connect
      </ButtonLink>
    </>
  )
}

/** A service that runs again: its web page, if any, and the service itself. */
function Resumed({ service, org }: { service: string; org: string }): ReactElement {
  const { data: pages } = useQuery(pagesQuery(service))
  return (
    <>
      {pages && <OpenButton pages={pages} />}
      <ButtonLink
        variant={pages?.results.length ? 'plain' : 'main'}
        to="/o/$org/services/$id"
        params={{ org, id: service }}
      >
        Open the service
      </ButtonLink>
    </>
  )
}

function Done({ operation, org }: { operation: Operation; org: string }): ReactElement | null {
  const { type, id } = subjectOf(operation)
  if (operation.state !== 'succeeded' || id === null) return null
  if (type === 'service' && operation.kind === 'install') return <Installed service={id} org={org} />
  if (type === 'service' && operation.kind === 'resume') return <Resumed service={id} org={org} />
  if (type === 'service' && operation.kind === 'uninstall')
    return (
      <ButtonLink to="/o/$org/services" params={{ org }}>
        All services
      </ButtonLink>
    )
  if (type === 'stack')
    return operation.kind === 'uninstall_stack' ? (
      <ButtonLink to="/o/$org/services" params={{ org }}>
        All services
      </ButtonLink>
    ) : (
      <ButtonLink variant="main" to="/o/$org/stacks/$id" params={{ org, id }}>
        Open the stack
      </ButtonLink>
    )
  if (type === 'environment')
    return operation.kind === 'remove_environment' ? (
      <ButtonLink to="/o/$org/projects" params={{ org }}>
        All projects
      </ButtonLink>
    ) : (
      <ButtonLink variant="main" {...environmentPage(org, operation.subject.name)}>
        Open the environment
      </ButtonLink>
    )
  if (type === 'sample') {
    const project = (operation.result as { project?: string } | null)?.project
    return project ? (
      <ButtonLink variant="main" to="/o/$org/projects/$project" params={{ org, project }}>
        Open the project
      </ButtonLink>
    ) : (
      <ButtonLink to="/o/$org" params={{ org }}>
        Home
      </ButtonLink>
    )
  }
  if (type === 'runs') return <ToRuns service={id} org={org} />
  if (type === 'copies')
    return (
      <ButtonLink variant="main" to="/o/$org/services/$id/settings/availability" params={{ org, id }}>
        Open the copies
      </ButtonLink>
    )
  if (type === 'service' || type === 'standby' || type === 'import' || type === 'access' || type === 'upkeep')
    return (
      <ButtonLink variant="main" to="/o/$org/services/$id" params={{ org, id }}>
        Open the service
      </ButtonLink>
    )
  if (type === 'volume')
    return (
      <ButtonLink to="/o/$org/volumes" params={{ org }}>
        All retained volumes
      </ButtonLink>
    )
  if (type === 'cluster' && operation.kind === 'remove')
    return (
      <ButtonLink to="/o/$org/clusters" params={{ org }}>
        All clusters
      </ButtonLink>
    )
  if (type === 'cluster' || type === 'verify') {
    return (
      <ButtonLink variant="main" to="/o/$org/clusters/$id" params={{ org, id }}>
        Open the cluster
      </ButtonLink>
    )
  }
  return null
}

/** Next steps for a newly connected cluster. */
function Connected({ cluster, org }: { cluster: string; org: string }): ReactElement | null {
  const { data } = useQuery(clusterQuery(cluster))
  return useLacksMonitoring(data) ? <MonitoringOffer cluster={cluster} org={org} /> : null
}

/** What a cancellation left behind, and how to continue. */
function Cancelled({ operation, org }: { operation: Operation; org: string }): ReactElement {
  const mayChange = useMayChange()
  const follow = useFollow(org)
  const id = operation.subject.id ?? ''
  const retry = useRetry(operation)
  const problem = operation.error
  const { type } = operation.subject
  const mayRetry = (useMayOperate() && type === 'service') || (mayChange && type === 'stack')
  const goesOn = mayRetry && id !== '' && !operation.kind.startsWith('uninstall')
  return (
    <section className="note v-suspended">
      <div className="grow stack" style={{ '--gap': 'var(--aw-2)' }}>
        <p>
          <b>It was cancelled</b>
        </p>
        {problem?.detail && <p>{problem.detail}</p>}
        {problem?.kept && problem.kept !== problem.detail && (
          <p>
            <b>Current state:</b> {problem.kept}
          </p>
        )}
        {goesOn && operation.kind === 'restart' && (
          <div className="row">
            <ButtonLink small to="/o/$org/services/$id" params={{ org, id }} search={{ do: 'restart' }}>
              Restart
            </ButtonLink>
          </div>
        )}
        {goesOn && operation.kind !== 'restart' && (
          <div className="row">
            <Button small busy={retry.isPending} onClick={() => follow(retry.mutateAsync({}))}>
              Retry
            </Button>
            {mayChange && (
              <ButtonLink
                small
                variant="quiet"
                to={type === 'stack' ? '/o/$org/stacks/$id' : '/o/$org/services/$id'}
                params={{ org, id }}
                search={{ do: 'uninstall' }}
              >
                Uninstall
              </ButtonLink>
            )}
          </div>
        )}
        {retry.error ? (
          <ChangeProblem
            problem={retry.error}
            onTop={(newer) => follow(retry.mutateAsync({ ...retry.variables, newer }))}
          />
        ) : null}
      </div>
    </section>
  )
}

/** Who superseded the operation, with a link to the newer one. */
function Replaced({ operation, org }: { operation: Operation; org: string }): ReactElement {
  return (
    <section className="note v-suspended">
      <div className="grow">
        <p>
          <b>{operation.error?.title ?? 'Superseded by a newer request'}</b>
        </p>
        {operation.error?.detail && <p className="break">{operation.error.detail}</p>}
      </div>
      {operation.superseded_by && (
        <ButtonLink small variant="main" to="/o/$org/operations/$id" params={{ org, id: operation.superseded_by }}>
          Follow the newer request
        </ButtonLink>
      )}
    </section>
  )
}

function Ready({
  operation,
  log,
  line,
  org,
}: {
  operation: Operation
  log: OperationEvent[]
  line: LineState
  org: string
}): ReactElement {
  const over = isFinal(operation.state)
  return (
    <>
      <PageHead
        title={operationTitle(operation)}
        crumbs={[{ label: 'Activity', link: { to: '/o/$org/activity/operations', params: { org } } }]}
        acts={
          <>
            <Cancel operation={operation} />
            <Done operation={operation} org={org} />
          </>
        }
        lead={
          <>
            <OperationBadge state={operation.state} />
            {operation.subject.type !== 'none' && ' '}
            <SubjectLink operation={operation} org={org} />
            {operation.requested_by ? `, started by ${operation.requested_by}` : ', started by Anywhere'}{' '}
            <Moment at={operation.created_at} />
            {over ? '.' : '. You can leave this page: it keeps running.'}
            {operation.subject.type === 'service' && operation.subject.id !== null && (
              <>
                {' '}
                <Link
                  to="/o/$org/services/$id/activity"
                  params={{ org, id: operation.subject.id }}
                  search={{ at: operation.started_at ?? operation.created_at }}
                >
                  View in timeline
                </Link>
              </>
            )}
            {operation.parent && (
              <>
                {' '}
                Part of{' '}
                <Link to="/o/$org/operations/$id" params={{ org, id: operation.parent }}>
                  a parent operation
                </Link>
                .
              </>
            )}
          </>
        }
      />
      {line === 'lost' && <ConnectionLost />}
      <p className="vh" role="status">
        {operationTitle(operation)}
      </p>
      {operation.state === 'failed' ? (
        <Cause operation={operation} org={org} />
      ) : (
        <OperationFacts operation={operation} />
      )}
      {operation.kind === 'register' && operation.state === 'succeeded' && operation.subject.id !== null && (
        <Connected cluster={operation.subject.id} org={org} />
      )}
      {operation.kind === 'verify_cluster' && operation.result ? (
        <CodeBlock text={(operation.result as { report: string }).report} label="the report" />
      ) : null}
      {operation.state === 'superseded' && <Replaced operation={operation} org={org} />}
      {operation.state === 'cancelled' && <Cancelled operation={operation} org={org} />}
      <section className="card" aria-labelledby="steps">
        <header>
          <h2 id="steps">{operation.state === 'failed' ? 'Progress' : 'Steps'}</h2>
          {line === 'live' && !over && <span className="faint small">{operationTexts.live}</span>}
        </header>
        {operation.steps.length > 0 ? (
          <Steps operation={operation} org={org} />
        ) : (
          <p className="pad dim">Steps appear when the operation starts.</p>
        )}
      </section>
      {operation.state === 'failed' && operation.error && (
        <ClusterOutput operation={operation} problem={operation.error} />
      )}
      <Log events={log} live={!over} fileName={`operation-${operation.id}.log`} />
    </>
  )
}

export function OperationPage(): ReactElement {
  const { org, id } = useParams({ from: '/app/o/$org/operations/$id' })
  const { query, log, line } = useLiveOperation(id)
  return (
    <QueryView
      page
      query={query}
      what="the operation"
      skeleton={
        <>
          <SkeletonCard lines={2} />
          <SkeletonCard lines={3} />
          <SkeletonCard lines={8} />
        </>
      }
    >
      {(operation) => <Ready operation={operation} log={log} line={line} org={org} />}
    </QueryView>
  )
}
