/** One operation as a timeline row. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Operation } from '../api/types'
import { operationTitle } from '../lib/operations'
import { summaryDetail } from '../lib/summary'
import { VerdictIcon } from './icon'
import { Moment } from './time'
import { operationVerdict } from './verdict'

/** The requested counts and versions; a procedure's name is already in the title. */
const summaryOf = (operation: Operation) => (operation.kind === 'procedure' ? '' : summaryDetail(operation.summary))

/** Put it into `<ol className="time">`. */
export function OperationLine({ org, operation }: { org: string; operation: Operation }): ReactElement {
  return (
    <li>
      <Moment at={operation.created_at} />
      <VerdictIcon verdict={operationVerdict(operation.state)} label={operation.state} />
      <div>
        <Link to="/o/$org/operations/$id" params={{ org, id: operation.id }}>
          {operationTitle(operation)}
        </Link>{' '}
        <span className="dim">
          {[
            operation.state === 'failed' && operation.error ? operation.error.title : summaryOf(operation),
            operation.requested_by ? `by ${operation.requested_by}` : '',
          ]
            .filter(Boolean)
            .join(' · ')}
        </span>
      </div>
    </li>
  )
}
