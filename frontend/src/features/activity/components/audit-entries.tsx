/** The entries of an audit trail by day, and the link that exports them. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { AuditEntry, OperationState } from '../../../api/types'
import { Icon } from '../../../components/icon'
import { useNow } from '../../../components/time'
import { OperationBadge } from '../../../components/verdict'
import { clock, fullTime } from '../../../lib/format'
import { type ActivityLine, actionIcon, byDay, dayTitle, operationOf } from '../rules/lines'
import { SUBJECT, sentenceOf } from '../rules/sentences'

function Subject({ entry, org }: { entry: AuditEntry; org?: string }): ReactElement {
  const { type, id, name } = entry.subject
  if (id === null || !org) return <b>{name}</b>
  if (type === 'service')
    return (
      <Link to="/o/$org/services/$id" params={{ org, id }}>
        {name}
      </Link>
    )
  if (type === 'stack')
    return (
      <Link to="/o/$org/stacks/$id" params={{ org, id }}>
        {name}
      </Link>
    )
  if (type === 'cluster')
    return (
      <Link to="/o/$org/clusters/$id" params={{ org, id }}>
        {name}
      </Link>
    )
  if (type === 'operation')
    return (
      <Link to="/o/$org/operations/$id" params={{ org, id }}>
        {name || 'an operation'}
      </Link>
    )
  return <b>{name}</b>
}

/** `state` is that of the operation that the entry started, if it is known. */
function Entry({ line, org, state }: { line: ActivityLine; org?: string; state?: OperationState }): ReactElement {
  const { entry, times, since, actor } = line
  const [before, after] = sentenceOf(entry).split(SUBJECT)
  const operation = operationOf(entry.detail)
  return (
    <li>
      <time dateTime={entry.at} title={fullTime(entry.at)}>
        {clock(entry.at).slice(0, 5)}
      </time>
      <Icon name={actionIcon(entry.action)} />
      <div className="entry-sentence">
        <span className="break grow">
          {before}
          {after !== undefined && <Subject entry={entry} org={org} />}
          {after}
          {times > 1 && (
            <>
              {' '}
              <span className="tag num" title={`First at ${fullTime(since)}`}>
                {times} times
              </span>
            </>
          )}
        </span>
        {operation && org && (
          <Link className="small plain-link" to="/o/$org/operations/$id" params={{ org, id: operation }}>
            {state ? <OperationBadge state={state} /> : 'View operation'}
          </Link>
        )}
        {actor && <span className="small dim break">{actor}</span>}
      </div>
    </li>
  )
}

/** The portal's own trail has no `org`, and links to nothing. */
export function AuditDays({
  entries,
  org,
  states,
}: {
  entries: AuditEntry[]
  org?: string
  states?: Map<string | null, OperationState>
}): ReactElement[] {
  const now = useNow()
  return byDay(entries).map((day) => (
    <section className="card" key={day.key} aria-label={dayTitle(day.key, now)}>
      <header>
        <h2>{dayTitle(day.key, now)}</h2>
      </header>
      <div className="pad">
        <ol className="time">
          {day.lines.map((line) => (
            <Entry key={line.entry.id} line={line} org={org} state={states?.get(operationOf(line.entry.detail))} />
          ))}
        </ol>
      </div>
    </section>
  ))
}

export function ExportLink({ href }: { href: string }): ReactElement {
  return (
    <a className="btn" href={href} download title="All matching entries, as JSON Lines">
      Export
    </a>
  )
}
