/** The events in the displayed range: every plot mark as a link. */
import { Link } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { MetricMark, VerdictName } from '../../../../api/types'
import { Icon, VerdictIcon } from '../../../../components/icon'
import { Instant } from '../../../../components/time'

const first = 8
const verdicts: Record<MetricMark['severity'], VerdictName | null> = {
  info: null,
  warning: 'degraded',
  critical: 'failed',
}

export function MarksCard({ marks, org, service }: { marks: MetricMark[]; org: string; service: string }) {
  const [isWhole, setWhole] = useState(false)
  const newest = [...marks].sort((a, b) => b.time - a.time)
  const shown = isWhole ? newest : newest.slice(0, first)
  if (marks.length === 0) return null
  return (
    <section className="card" aria-labelledby="marks">
      <header>
        <h2 id="marks">Operations and health changes</h2>
        <span className="faint small">annotated on the graphs</span>
      </header>
      <div className="pad">
        <ol className="time exact">
          {shown.map((mark, index) => (
            <Mark key={`${mark.time}-${index}`} mark={mark} org={org} service={service} />
          ))}
        </ol>
        {shown.length < marks.length && (
          <button type="button" className="link-btn small" onClick={() => setWhole(true)}>
            Show all {marks.length}
          </button>
        )}
      </div>
    </section>
  )
}

function Mark({ mark, org, service }: { mark: MetricMark; org: string; service: string }): ReactElement {
  const verdict = verdicts[mark.severity]
  return (
    <li>
      <Instant at={new Date(mark.time * 1000).toISOString()} />
      {verdict ? <VerdictIcon verdict={verdict} label={mark.severity} /> : <Icon name="clock" />}
      <div className="break">
        {mark.operation ? (
          <Link to="/o/$org/operations/$id" params={{ org, id: mark.operation }}>
            {mark.title}
          </Link>
        ) : (
          <Link
            to="/o/$org/services/$id/activity"
            params={{ org, id: service }}
            search={{ at: new Date(mark.time * 1000).toISOString() }}
          >
            {mark.title}
          </Link>
        )}
      </div>
    </li>
  )
}
