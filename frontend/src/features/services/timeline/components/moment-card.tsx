/** The selected moment: the state at that time, with links to its logs, metrics and operation. */
import type { ReactElement } from 'react'
import type { TimelineEntry } from '../../../../api/types'
import { ButtonLink } from '../../../../components/button'
import { CopyButton } from '../../../../components/copy-button'
import { Icon, VerdictIcon } from '../../../../components/icon'
import { Instant, TextWithTimes } from '../../../../components/time'
import { severityVerdict } from '../../../../lib/severities'
import { type AxisBounds, activeAt } from '../rules/lanes'
import { kinds, timeText } from '../rules/view'

/** How much time the metrics show on each side of the moment, in milliseconds. */
const around = 30 * 60_000

export function MomentCard({
  at,
  entries,
  ends,
  org,
  service,
  link,
  onClose,
}: {
  /** In milliseconds. */
  at: number
  entries: TimelineEntry[]
  ends: AxisBounds
  org: string
  service: string
  link: string
  onClose: () => void
}): ReactElement {
  const held = activeAt(entries, at, ends)
  const operation = held.find((entry) => entry.operation)?.operation
  const params = { org, id: service }
  const time = timeText(at)
  return (
    <section className="card" aria-labelledby="moment">
      <header>
        <h2 id="moment" className="grow">
          At <Instant at={time} />
        </h2>
        <button type="button" className="icon-btn" aria-label="Clear the selected time" onClick={onClose}>
          <Icon name="x" />
        </button>
      </header>
      <div className="pad stack">
        {held.length === 0 && <p className="dim">No data for this time.</p>}
        <ul className="held">
          {held.map((entry) => {
            const verdict = entry.verdict ?? severityVerdict[entry.severity]
            return (
              <li key={entry.id}>
                {verdict ? <VerdictIcon verdict={verdict} label={verdict} /> : <Icon name="play" />}
                <span className="break">
                  <span className="faint">{kinds[entry.kind]}</span> <TextWithTimes text={entry.title} />
                </span>
              </li>
            )
          })}
        </ul>
        <div className="row">
          <ButtonLink small to="/o/$org/services/$id/logs" params={params} search={{ at: time }}>
            Logs
          </ButtonLink>
          <ButtonLink
            small
            to="/o/$org/services/$id/metrics"
            params={params}
            search={{ from: timeText(at - around), to: timeText(Math.min(at + around, Date.now())) }}
          >
            Metrics
          </ButtonLink>
          {operation && (
            <ButtonLink small to="/o/$org/operations/$id" params={{ org, id: operation }}>
              Operation
            </ButtonLink>
          )}
          <CopyButton shape="link" label="Copy link" text={link} />
        </div>
      </div>
    </section>
  )
}
