/** An incident's state, times and updates, which its provider and its customers read alike. */
import type { ReactElement } from 'react'
import type { IncidentUpdate, ServiceIncident } from '../../../api/types'
import { Icon } from '../../../components/icon'
import { Duration, Instant, Since, TimeAgo } from '../../../components/time'
import { capitalize, count } from '../../../lib/format'
import { severityLabels } from '../../../lib/severities'

const SHOWN_UPDATES = 3

function Updates({ updates }: { updates: IncidentUpdate[] }): ReactElement {
  return (
    <ul>
      {updates.map((update) => (
        <li key={update.at}>
          <span className="small dim">
            {capitalize(update.kind)}
            {update.by && ` by ${update.by}`} · <TimeAgo at={update.at} />
          </span>
          {update.text && <p style={{ whiteSpace: 'pre-wrap' }}>{update.text}</p>}
        </li>
      ))}
    </ul>
  )
}

export function IncidentStory({ incident }: { incident: ServiceIncident }): ReactElement {
  const { state, severity, started_at, recovered_at, updates } = incident
  const earlier = updates.slice(SHOWN_UPDATES)
  return (
    <>
      <p className="small">
        <b role="status">{state === 'open' ? 'Not yet acknowledged' : capitalize(state)}</b> ·{' '}
        {severityLabels[severity]} · started <Instant at={started_at} />
        {recovered_at && (
          <>
            , lasted <Duration from={started_at} to={recovered_at} />
          </>
        )}
        {!recovered_at && state !== 'resolved' && <Since at={started_at} prefix=", ongoing for" />}
      </p>
      {updates.length > 0 && <Updates updates={updates.slice(0, SHOWN_UPDATES)} />}
      {earlier.length > 0 && (
        <details>
          <summary className="small">
            <Icon name="right" className="chev" />
            {count(earlier.length, 'earlier update')}
          </summary>
          <Updates updates={earlier} />
        </details>
      )}
    </>
  )
}
