/** All entries, newest first: the accessible text equivalent of the lanes. */

import { Link } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { TimelineEntry } from '../../../../api/types'
import { Icon, type IconName, VerdictIcon } from '../../../../components/icon'
import { Empty } from '../../../../components/states'
import { Instant, TextWithTimes } from '../../../../components/time'
import { duration, secondsBetween } from '../../../../lib/format'
import { severityVerdict } from '../../../../lib/severities'
import { timelineTexts } from '../rules/texts'
import { type EntryKind, kinds } from '../rules/view'

const first = 50
const shapes: Record<EntryKind, IconName> = {
  health: 'clock',
  operation: 'play',
  alert: 'bell',
  failover: 'restart',
  event: 'cluster',
  restart: 'restart',
  log: 'terminal',
}

export function EntryIcon({ entry }: { entry: TimelineEntry }): ReactElement {
  const verdict = entry.verdict ?? severityVerdict[entry.severity]
  return verdict ? <VerdictIcon verdict={verdict} label={verdict} /> : <Icon name={shapes[entry.kind]} />
}

export function EntryTitle({ entry, org }: { entry: TimelineEntry; org: string }): ReactElement {
  if (entry.operation) {
    return (
      <Link to="/o/$org/operations/$id" params={{ org, id: entry.operation }}>
        {entry.title}
      </Link>
    )
  }
  if (entry.alert) {
    return (
      <Link to="/o/$org/inbox" params={{ org }}>
        {entry.title}
      </Link>
    )
  }
  return <TextWithTimes text={entry.title} />
}

function remarksOf(entry: TimelineEntry): string {
  const lasted = entry.until ? secondsBetween(entry.at, entry.until, 0) : 0
  const worded = entry.kind === 'event' ? timelineTexts.within : timelineTexts.lasted
  const length = lasted >= 1 ? worded(duration(lasted)) : ''
  return [kinds[entry.kind], length, entry.by ? timelineTexts.by(entry.by) : '', entry.objects.join(', ')]
    .filter(Boolean)
    .join(' · ')
}

function Row({
  entry,
  org,
  isSelected,
  onMoment,
}: {
  entry: TimelineEntry
  org: string
  isSelected: boolean
  onMoment: (at: number) => void
}): ReactElement {
  return (
    <li className={isSelected ? 'selected' : undefined}>
      <button
        type="button"
        className="link-btn num"
        aria-pressed={isSelected}
        title="Show the state at this time"
        onClick={() => onMoment(Date.parse(entry.at))}
      >
        <Instant at={entry.at} />
      </button>
      <EntryIcon entry={entry} />
      <div className="break">
        <EntryTitle entry={entry} org={org} />
        {entry.count > 1 && entry.kind !== 'log' && (
          <>
            {' '}
            <span className="tag num">{timelineTexts.times(entry.count)}</span>
          </>
        )}
        {entry.detail && entry.detail !== entry.title && (
          <span className="dim small block-line">
            <TextWithTimes text={entry.detail} />
          </span>
        )}
        <span className="faint small block-line">{remarksOf(entry)}</span>
      </div>
    </li>
  )
}

export function EntryList({
  entries,
  org,
  selected,
  kind,
  choose,
  onMoment,
}: {
  entries: TimelineEntry[]
  org: string
  /** The selected moment, in milliseconds. */
  selected: number | null
  kind: EntryKind | undefined
  choose: (kind: EntryKind | undefined) => void
  onMoment: (at: number) => void
}): ReactElement {
  const [isWhole, setWhole] = useState(false)
  const chosen = entries.filter((entry) => kind === undefined || entry.kind === kind)
  const shown = isWhole ? chosen : chosen.slice(0, first)
  return (
    <section className="card" aria-labelledby="happened">
      <header>
        <h2 id="happened">What happened</h2>
        <span className="faint small">newest first</span>
      </header>
      <div className="pad stack">
        <div className="chips line" role="group" aria-label="Kind">
          {[undefined, ...(Object.keys(kinds) as EntryKind[])].map((each) => (
            <button
              key={each ?? 'all'}
              type="button"
              className="chip"
              aria-pressed={kind === each}
              onClick={() => choose(each)}
            >
              {each ? kinds[each] : 'All'}
            </button>
          ))}
        </div>
        {chosen.length === 0 && (
          <Empty title={timelineTexts.empty}>
            {kind ? 'There may be entries of other kinds.' : 'Choose a longer time range to see earlier entries.'}
          </Empty>
        )}
        <ol className="time exact entries">
          {shown.map((entry) => (
            <Row
              key={entry.id}
              entry={entry}
              org={org}
              isSelected={selected === Date.parse(entry.at)}
              onMoment={onMoment}
            />
          ))}
        </ol>
        {shown.length < chosen.length && (
          <button type="button" className="link-btn small" onClick={() => setWhole(true)}>
            Show all {chosen.length}
          </button>
        )}
      </div>
    </section>
  )
}
