/** The three summary facts on an operation's page. */

import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Operation } from '../../../api/types'
import { TextWithTimes, useNow } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { isActive, isFinal, operationLabel, progressSentence } from '../../../lib/operations'
import { clusterQuery, serviceQuery, stackQuery } from '../../../lib/subjects'
import { sharedTexts } from '../../../lib/texts'
import { subjectOf } from '../rules/subject'
import { timeSentence } from '../rules/timeline'
import { workloadSentence } from '../rules/workloads'

const sizeWord = (text: string) => text.charAt(0).toUpperCase() + text.slice(1)

function ClusterFacts({ id, removing, over }: { id: string; removing: boolean; over: boolean }): ReactElement {
  const { data: cluster } = useQuery({ ...clusterQuery(id), enabled: id !== '' && !removing })
  if (removing)
    return (
      <div className="seen v-suspended">
        <h2>Current state</h2>
        <p className="big" role="status">
          <Verdict verdict="suspended">{over ? 'Removed' : 'Being removed'}</Verdict>
        </p>
        <p className="small">No longer monitored.</p>
      </div>
    )
  const reachable = cluster?.reachability.reachable ?? null
  const verdict = reachable === null ? 'unknown' : reachable ? 'healthy' : 'unknown'
  const word = reachable === null ? 'Nothing yet' : reachable ? 'Reachable' : 'Unreachable'
  const nodes = cluster?.inventory?.nodes.length
  return (
    <div className={`seen v-${verdict}`}>
      <h2>Current state</h2>
      <p className="big" role="status">
        <Verdict verdict={verdict}>{word}</Verdict>
      </p>
      <p className="small break">
        {reachable === false ? (
          <TextWithTimes text={cluster?.reachability.reason ?? ''} />
        ) : nodes ? (
          `Kubernetes ${cluster?.inventory?.version}, ${nodes === 1 ? '1 node' : `${nodes} nodes`}`
        ) : (
          ''
        )}
      </p>
    </div>
  )
}

function StackFacts({ id }: { id: string }): ReactElement {
  const { data: stack } = useQuery({ ...stackQuery(id), enabled: id !== '' })
  const gone = stack?.state === 'uninstalled'
  const present = stack?.members.filter((each) => each.state === 'present') ?? []
  const healthy = present.filter((each) => each.verdict === 'healthy').length
  const seen = stack?.health.verdict ?? 'unknown'
  // A service that is still waiting for its turn has no health yet; that is not an error.
  const verdict = gone ? 'suspended' : seen === 'unknown' && isActive(stack?.operation) ? 'progressing' : seen
  const text = gone
    ? 'Nothing is running.'
    : present.length === 0
      ? sharedTexts.nothingRunsYet
      : sharedTexts.someHealthy(healthy, present.length, verdict === seen ? stack?.health.reason : '')
  return (
    <div className={`seen v-${verdict}`}>
      <h2>Current state</h2>
      <p className="big" role="status">
        <Verdict verdict={verdict}>{gone ? 'Uninstalled' : undefined}</Verdict>
      </p>
      <p className="small break">
        <TextWithTimes text={stack ? text : ''} />
      </p>
    </div>
  )
}

export function OperationFacts({ operation }: { operation: Operation }): ReactElement {
  const now = useNow()
  const subject = subjectOf(operation)
  const isService =
    ['service', 'backups', 'copies', 'standby', 'import', 'access', 'move', 'model', 'runs', 'upkeep'].includes(
      subject.type,
    ) && subject.id !== null
  const isStack = subject.type === 'stack' && subject.id !== null
  const { data: stack } = useQuery({ ...stackQuery(subject.id ?? ''), enabled: isStack })
  const { data: service } = useQuery({ ...serviceQuery(subject.id ?? ''), enabled: isService })
  const working = workloadSentence(operation.workloads)
  const over = isFinal(operation.state)
  const seen =
    service?.state === 'uninstalled'
      ? { verdict: 'suspended' as const, text: 'Nothing is running.' }
      : service && (over || !working)
        ? { verdict: service.health.verdict, text: service.health.reason }
        : (working ?? { verdict: 'unknown' as const, text: isService ? 'No status yet.' : '' })
  return (
    <section className="facts" aria-label="Requested, in progress and current state">
      <div>
        <h2>Requested</h2>
        <p className="big">{operationLabel(operation)}</p>
        <p className="small dim">
          {service
            ? `${service.package.title} ${service.server_version || service.desired.version}` +
              `${service.desired.plan ? `, ${sizeWord(service.desired.plan)} plan` : ''}`
            : stack
              ? `${stack.package.title}, ${sizeWord(stack.plan)} plan`
              : subject.name}
        </p>
      </div>
      <div>
        <h2>{over ? 'Outcome' : 'In progress'}</h2>
        <p className="big">{progressSentence(operation)}</p>
        <p className="small dim num">{timeSentence(operation, now)}</p>
      </div>
      {isService ? (
        <div className={`seen v-${seen.verdict}`}>
          <h2>Current state</h2>
          <p className="big" role="status">
            <Verdict verdict={seen.verdict}>{service?.state === 'uninstalled' ? 'Uninstalled' : undefined}</Verdict>
          </p>
          <p className="small break">
            <TextWithTimes text={seen.text} />
          </p>
        </div>
      ) : subject.type === 'stack' ? (
        <StackFacts id={subject.id ?? ''} />
      ) : subject.type === 'share' ? (
        <div className="seen">
          <h2>Current state</h2>
          <p className="small">
            A shared namespace: see{' '}
            <Link from="/o/$org" to="/o/$org/settings/quotas">
              Quotas
            </Link>
            .
          </p>
        </div>
      ) : ['set', 'environment', 'sample'].includes(subject.type) ? (
        <div className="seen">
          <h2>Current state</h2>
          <p className="small">Each step links to the operation of its service.</p>
        </div>
      ) : subject.type === 'volume' ? (
        <div className="seen v-suspended">
          <h2>Current state</h2>
          <p className="small">A volume whose service is uninstalled.</p>
        </div>
      ) : (
        <ClusterFacts id={subject.id ?? ''} removing={operation.kind === 'remove'} over={over} />
      )}
    </section>
  )
}
