/** A panel's plot. Arrow keys move the cursor, whose value is announced to screen readers; marks can be opened. */
import 'uplot/dist/uPlot.min.css'
import { type KeyboardEvent, type ReactElement, useEffect, useLayoutEffect, useRef } from 'react'
import uPlot from 'uplot'
import type { MetricMark } from '../../../../api/types'
import { type SharedCursor, useCursorAt } from '../../../../lib/cursor'
import { columns, type PlotState, plotOptions } from '../plot-options'
import { markAt, screenReaderText } from '../rules/summary'

/** The hit radius of a mark, in pixels. */
const reach = 8
const keyMoves: Record<string, (at: number, last: number) => number> = {
  ArrowLeft: (at) => at - 1,
  ArrowRight: (at) => at + 1,
  ArrowDown: (at) => at - 1,
  ArrowUp: (at) => at + 1,
  PageDown: (at) => at - 10,
  PageUp: (at) => at + 10,
  Home: () => 0,
  End: (_, last) => last,
}

export interface PlotActions {
  /** Called when a range is selected on the time axis. */
  onPart: (from: number, to: number) => void
  /** Called when the zoom is reset. */
  onWhole: () => void
  onOpen: (mark: MetricMark) => void
}

/** A panel's uPlot instance: recreated when the lines change, otherwise only updated with new data. */
function useUPlot(drawn: PlotState, cursor: SharedCursor, acts: PlotActions, height: number) {
  const host = useRef<HTMLDivElement>(null)
  const plot = useRef<uPlot | null>(null)
  const latest = useRef({ drawn, acts })
  const shape = JSON.stringify([drawn.kind, drawn.unit, drawn.lines.map(({ label, dash }) => [label, dash])])
  useLayoutEffect(() => {
    latest.current = { drawn, acts }
  })
  // biome-ignore lint/correctness/useExhaustiveDependencies: the plot is recreated when its shape changes
  useLayoutEffect(() => {
    const element = host.current
    if (!element) return
    const now = () => latest.current.drawn
    const made = new uPlot(
      plotOptions(
        now,
        { width: element.clientWidth || 300, height },
        { onCursor: (at) => cursor.move(at), onPart: (from, to) => latest.current.acts.onPart(from, to) },
      ),
      columns(now()),
      element,
    )
    const markUnder = (event: MouseEvent) => {
      const left = event.clientX - made.over.getBoundingClientRect().left
      const within = made.posToVal(reach, 'x') - made.posToVal(0, 'x')
      return markAt(now().marks, made.posToVal(left, 'x'), within)
    }
    const open = (event: MouseEvent) => {
      const mark = markUnder(event)
      if (mark) latest.current.acts.onOpen(mark)
    }
    const point = (event: MouseEvent) => {
      made.over.style.cursor = markUnder(event) ? 'pointer' : ''
    }
    made.over.addEventListener('click', open)
    made.over.addEventListener('mousemove', point)
    made.over.addEventListener('dblclick', () => latest.current.acts.onWhole())
    const observer = new ResizeObserver(() => {
      const width = element.clientWidth
      if (width > 0 && width !== made.width) made.setSize({ width, height })
    })
    observer.observe(element)
    plot.current = made
    return () => {
      observer.disconnect()
      made.destroy()
      plot.current = null
    }
  }, [shape, cursor])
  const { times, lines, ends, scale, marks, palette } = drawn
  // biome-ignore lint/correctness/useExhaustiveDependencies: redraw when any plotted input changes
  useEffect(() => {
    plot.current?.setData(columns(latest.current.drawn))
  }, [times, lines, ends[0], ends[1], scale.from, scale.to, marks, palette])
  return { host, plot }
}

export function Plot({
  title,
  describedBy,
  drawn,
  cursor,
  acts,
  height = 140,
}: {
  title: string
  describedBy: string
  drawn: PlotState
  cursor: SharedCursor
  acts: PlotActions
  height?: number
}): ReactElement {
  const { host, plot } = useUPlot(drawn, cursor, acts, height)
  const at = useCursorAt(cursor)
  const { times, lines, marks } = drawn
  const last = times.length - 1
  const place = Math.min(at ?? last, last)
  const time = times[place] ?? 0
  const mark = markAt(marks, time, ((times[1] ?? 0) - (times[0] ?? 0)) / 2)

  useEffect(() => {
    const shown = plot.current
    if (!shown || shown.cursor.idx === at || (at === null && (shown.cursor.left ?? -1) < 0)) return
    const left = at === null ? -10 : shown.valToPos(times[at] ?? 0, 'x')
    shown.setCursor({ left, top: at === null ? -10 : 0 }, false)
  }, [at, plot, times])

  const onKeyDown = (event: KeyboardEvent) => {
    const leap = keyMoves[event.key]
    if (leap) {
      event.preventDefault()
      cursor.move(Math.max(0, Math.min(last, leap(place, last))))
    } else if (event.key === 'Enter' && mark) acts.onOpen(mark)
  }
  return (
    <div
      ref={host}
      className="plot-area"
      style={{ height }}
      role="slider"
      tabIndex={0}
      aria-label={`${title}, by time`}
      aria-describedby={describedBy}
      aria-valuemin={0}
      aria-valuemax={last}
      aria-valuenow={place}
      aria-valuetext={`${screenReaderText(lines, drawn, time, place, Date.now())}${mark ? `. ${mark.title}` : ''}`}
      onKeyDown={onKeyDown}
      onBlur={() => cursor.move(null)}
    />
  )
}
