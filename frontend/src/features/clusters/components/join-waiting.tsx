/** The command that connects a cluster, with live status until the cluster has joined. */
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate } from '@tanstack/react-router'
import { type ReactElement, useEffect, useRef } from 'react'
import type { Join, NewJoin } from '../../../api/types'
import { Button } from '../../../components/button'
import { CodeBlock } from '../../../components/code-block'
import { VerdictIcon } from '../../../components/icon'
import { ProblemPanel } from '../../../components/problem-panel'
import { Instant, useNow } from '../../../components/time'
import { joinQuery, useCancelJoin } from '../api/join-cluster'
import { joinState } from '../rules/join'
import { ResourcePreview } from './resource-preview'

function State({ join, org }: { join: Join; org: string }): ReactElement {
  const state = joinState(join, useNow())
  return (
    <section className={`note v-${state.verdict}`} role="status">
      <VerdictIcon verdict={state.verdict} label="" />
      <div className="grow">
        <p>
          <b>{state.title}</b>
        </p>
        <p className="dim">
          {state.detail}{' '}
          {join.refusal?.cluster && (
            <Link to="/o/$org/clusters/$id" params={{ org, id: join.refusal.cluster }}>
              Open that cluster
            </Link>
          )}
        </p>
      </div>
    </section>
  )
}

export function JoinWaiting({ created, org }: { created: NewJoin; org: string }): ReactElement {
  const query = useQuery(joinQuery(org, created))
  const join = query.data
  const navigate = useNavigate()
  const top = useRef<HTMLParagraphElement>(null)
  const isOpen = joinState(join, useNow()).isOpen
  const arrived = join.operation ? join.cluster : null
  useEffect(() => {
    if (arrived) void navigate({ to: '/o/$org/clusters/$id', params: { org, id: arrived } })
  }, [arrived, navigate, org])
  useEffect(() => top.current?.focus(), [])
  return (
    <>
      {isOpen && (
        <>
          <p ref={top} tabIndex={-1}>
            Run this where kubectl works. It connects the cluster of kubectl's current context.
          </p>
          <CodeBlock text={created.command} label="the command" />
          <p className="small dim">
            It works once, until <Instant at={created.expires_at} />. Your own credentials are not sent.
          </p>
        </>
      )}
      <State join={join} org={org} />
      {query.error ? <ProblemPanel problem={query.error} /> : null}
      {isOpen && (
        <ResourcePreview
          will={created.will_create}
          when="nothing happens before you run the command"
          none="No cluster-admin role. An agent only if you asked for one, or Anywhere cannot reach the cluster"
        />
      )}
    </>
  )
}

export function JoinActions({
  created,
  org,
  onClose,
  onAgain,
}: {
  created: NewJoin
  org: string
  onClose: () => void
  onAgain: () => void
}): ReactElement {
  const { data: join } = useQuery(joinQuery(org, created))
  const cancel = useCancelJoin(org)
  const isOpen = joinState(join, useNow()).isOpen
  return (
    <>
      <span className="grow small dim">{isOpen && 'You can close this: the command stays valid.'}</span>
      {isOpen ? (
        <Button busy={cancel.isPending} onClick={() => cancel.mutate(join.id, { onSuccess: onAgain })}>
          Cancel the command
        </Button>
      ) : (
        <Button variant="main" onClick={onAgain}>
          Get a new command
        </Button>
      )}
      <Button onClick={onClose}>Close</Button>
    </>
  )
}
