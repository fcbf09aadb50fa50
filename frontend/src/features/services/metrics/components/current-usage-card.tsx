/** A service's current usage; available without monitoring. */
import type { ReactElement } from 'react'
import type { MetricsNow } from '../../../../api/types'
import { Meter } from '../../../../components/meter'
import { usageLines, volumeWarningRatio } from '../rules/usage'

export function UsageMeters({ now }: { now: MetricsNow }): ReactElement {
  return (
    <div>
      {usageLines(now).map(({ title, text, part }) =>
        part ? (
          <Meter key={title} label={title} text={text} part={part.used} of={part.of} warnAt={volumeWarningRatio} />
        ) : (
          <div key={title} className="meter">
            <span>{title}</span>
            <span className="num dim">{text}</span>
          </div>
        ),
      )}
      {now.restarts !== null && (
        <div className="meter">
          <span>Restarts</span>
          <span className="num dim">{now.restarts}</span>
        </div>
      )}
    </div>
  )
}

export function CurrentUsageCard({ now }: { now: MetricsNow }): ReactElement {
  return (
    <section className="card" aria-labelledby="usage">
      <header>
        <h2 id="usage">Current usage</h2>
      </header>
      <div className="pad">
        <UsageMeters now={now} />
      </div>
    </section>
  )
}
