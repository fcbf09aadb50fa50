/** Lanes on one time axis. Dragging zooms, a click selects a moment; both also work by keyboard. */
import { type KeyboardEvent, memo, type PointerEvent, type ReactElement, useRef, useState } from 'react'
import type { LogCounts, TimelineEntry } from '../../../../api/types'
import { VerdictIcon } from '../../../../components/icon'
import { type SharedCursor, useCursorAt, useSharedCursor } from '../../../../lib/cursor'
import { dayAndTime, twoDigits } from '../../../../lib/format'
import { severityVerdict } from '../../../../lib/severities'
import { type AxisBounds, activeAt, type Mark, marksOf, snapped, stopAfter, stopsOf } from '../rules/lanes'
import { timelineTexts } from '../rules/texts'
import { type EntryKind, kinds, zoomed } from '../rules/view'
import { LogLane } from './log-lane'

/** The hit radius of an entry, and the drag threshold for selecting a range, in pixels. */
const reach = 8

const verdictOf = ({ verdict, severity }: TimelineEntry) => verdict ?? severityVerdict[severity] ?? null

function Piece({ mark: { entry, left, width } }: { mark: Mark }): ReactElement {
  const verdict = verdictOf(entry)
  return (
    <i
      className={`piece ${entry.kind}${verdict ? ` v-${verdict}` : ''}`}
      style={{ '--left': `${left}%`, width: `${width}%` }}
      title={entry.count > 1 ? `${entry.title}, ${timelineTexts.times(entry.count)}` : entry.title}
    >
      {entry.kind === 'health' && verdict && width > 4 && <VerdictIcon verdict={verdict} />}
    </i>
  )
}

const placeOf = (at: number, [from, to]: AxisBounds) => `${((at - from) / (to - from)) * 100}%`

/** The line at the pointer or keyboard position, with its time. */
function CursorLine({ cursor, ends }: { cursor: SharedCursor; ends: AxisBounds }): ReactElement | null {
  const at = useCursorAt(cursor)
  if (at === null) return null
  const isLate = at - ends[0] > (ends[1] - ends[0]) / 2
  return (
    <div className="lane-cursor" style={{ left: placeOf(at, ends) }}>
      <span className={`num${isLate ? ' late' : ''}`}>{dayAndTime(new Date(at), Date.now())}</span>
    </div>
  )
}

/** Time ticks under the lanes. */
function Axis({ ends: [from, to] }: { ends: AxisBounds }): ReactElement {
  const shares = [0, 0.25, 0.5, 0.75, 1]
  const isShort = to - from < shares.length * 60_000 // minutes alone would repeat
  const label = (at: Date) => dayAndTime(at, Date.now()) + (isShort ? `:${twoDigits(at.getSeconds())}` : '')
  return (
    <div className="lane-axis num" aria-hidden="true">
      {shares.map((share) => (
        <span key={share}>{label(new Date(from + (to - from) * share))}</span>
      ))}
    </div>
  )
}

const accessibleText = (entries: TimelineEntry[], at: number, ends: AxisBounds): string => {
  const here = entries.filter((entry) => Math.max(Date.parse(entry.at), ends[0]) === at)
  const descriptions = (here.length > 0 ? here : activeAt(entries, at, ends)).map(
    (entry) => `${kinds[entry.kind]}: ${entry.title}`,
  )
  return `${dayAndTime(new Date(at), Date.now())}. ${descriptions.join('. ') || 'No data.'}`
}

export interface LaneActions {
  /** Called when a moment is selected or cleared. */
  onMoment: (at: number | null) => void
  /** Called when a range is selected, in seconds. */
  onPart: (from: number, to: number) => void
  onWhole: () => void
}

function useAxis(entries: TimelineEntry[], ends: AxisBounds, selected: number | null, acts: LaneActions) {
  const host = useRef<HTMLDivElement>(null)
  const cursor = useSharedCursor()
  const [drag, setDrag] = useState<AxisBounds | null>(null)
  const stops = stopsOf(entries, ends)
  const perPixel = () => (ends[1] - ends[0]) / (host.current?.clientWidth || 600)
  const timeAt = (event: PointerEvent) => {
    const left = host.current?.getBoundingClientRect().left ?? 0
    return Math.min(Math.max(ends[0] + (event.clientX - left) * perPixel(), ends[0]), ends[1])
  }
  const isDrag = (span: AxisBounds) => Math.abs(span[1] - span[0]) > reach * perPixel()
  const on = {
    onPointerDown: (event: PointerEvent) => {
      if (event.button === 0 && event.pointerType === 'mouse') setDrag([timeAt(event), timeAt(event)])
    },
    onPointerMove: (event: PointerEvent) => {
      cursor.move(timeAt(event))
      if (drag) setDrag([drag[0], timeAt(event)])
    },
    onPointerUp: (event: PointerEvent) => {
      if (drag && isDrag(drag)) acts.onPart(Math.min(...drag) / 1000, Math.max(...drag) / 1000)
      else acts.onMoment(snapped(stops, timeAt(event), reach * perPixel()))
      setDrag(null)
    },
    onPointerLeave: () => {
      cursor.move(null)
      setDrag(null)
    },
    onDoubleClick: acts.onWhole,
    onBlur: () => cursor.move(null),
    onKeyDown: (event: KeyboardEvent) => {
      const at = cursor.at ?? selected ?? ends[1]
      const stop = stopAfter(stops, at, event.key)
      const zoom = { '+': 0.5, '-': 2 }[event.key]
      if (stop !== undefined) cursor.move(stop)
      else if (zoom) acts.onPart(...zoomed([ends[0] / 1000, ends[1] / 1000], at / 1000, zoom))
      else if (event.key === 'Enter') acts.onMoment(at)
      else if (event.key === 'Escape' && selected !== null) acts.onMoment(null)
      else return
      event.preventDefault()
    },
  }
  return { host, cursor, drag: drag && isDrag(drag) ? drag : null, on }
}

const drawn: EntryKind[] = ['health', 'operation', 'alert', 'failover', 'event', 'restart']

/** Re-renders only when the entries change, not as the cursor moves. */
const Tracks = memo(function Tracks({ entries, ends }: { entries: TimelineEntry[]; ends: AxisBounds }): ReactElement {
  return (
    <>
      {drawn.map((kind) => (
        <div key={kind} className="lane">
          {marksOf(entries, kind, ends).map((mark) => (
            <Piece key={mark.entry.id} mark={mark} />
          ))}
        </div>
      ))}
    </>
  )
})

export function Lanes({
  entries,
  ends,
  selected,
  logs,
  acts,
}: {
  entries: TimelineEntry[]
  ends: AxisBounds
  /** The selected moment, in milliseconds. */
  selected: number | null
  logs: LogCounts | null | 'failed'
  acts: LaneActions
}): ReactElement {
  const { host, cursor, drag, on } = useAxis(entries, ends, selected, acts)
  const at = useCursorAt(cursor) ?? selected ?? ends[1]
  return (
    <div className="lanes">
      <ul className="lane-names">
        {[...drawn, 'log' as const].map((kind) => (
          <li key={kind}>{kinds[kind]}</li>
        ))}
      </ul>
      <div
        ref={host}
        className="lane-tracks"
        role="slider"
        tabIndex={0}
        aria-label="Moment"
        aria-description="Arrow keys move to the previous or next entry, Enter selects it, plus and minus zoom."
        aria-valuemin={ends[0]}
        aria-valuemax={ends[1]}
        aria-valuenow={Math.round(at)}
        aria-valuetext={accessibleText(entries, at, ends)}
        {...on}
      >
        <Tracks entries={entries} ends={ends} />
        <LogLane logs={logs} ends={ends} />
        {drag && (
          <div
            className="lane-part"
            style={{
              left: placeOf(Math.min(...drag), ends),
              right: `calc(100% - ${placeOf(Math.max(...drag), ends)})`,
            }}
          />
        )}
        {selected !== null && selected >= ends[0] && selected <= ends[1] && (
          <div className="lane-cursor selected" style={{ left: placeOf(selected, ends) }} />
        )}
        <CursorLine cursor={cursor} ends={ends} />
      </div>
      <Axis ends={ends} />
    </div>
  )
}
