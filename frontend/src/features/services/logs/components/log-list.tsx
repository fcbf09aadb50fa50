/** A virtualized list of log lines. It auto-scrolls while the user is at the bottom. */
import { useVirtualizer, type Virtualizer } from '@tanstack/react-virtual'
import { type ReactElement, type UIEvent, useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { indexAt, type LogBuffer, type LogRow, maxLines } from '../rules/buffer'
import { type LineView, LogLineRow } from './log-line'

type Lines = Virtualizer<HTMLDivElement, HTMLDivElement, number>

/** Within this many pixels of the bottom counts as at the bottom. */
const nearEnd = 24
/** The height of an unwrapped line, as set in logs.css. */
const lineHeight = (): number => 1.25 * parseFloat(getComputedStyle(document.documentElement).fontSize) || 20

/** Drops the cached heights of removed lines. */
function forgetHeights(lines: Lines, first: number): void {
  if (lines.itemSizeCache.size < 2 * maxLines) return
  for (const seq of lines.itemSizeCache.keys()) if (seq < first) lines.itemSizeCache.delete(seq)
}

/** Remeasures all lines when their layout changes, keeping the first visible line in place. */
function useNewHeights(lines: Lines, way: string, isFollowing: boolean): void {
  const drawn = useRef(way)
  useLayoutEffect(() => {
    if (drawn.current === way) return
    drawn.current = way
    const first = lines.getVirtualItemForOffset(lines.scrollOffset ?? 0)?.index
    lines.measure()
    if (isFollowing) lines.scrollToEnd()
    else if (first !== undefined) lines.scrollToIndex(first, { align: 'start' })
  }, [lines, way, isFollowing])
}

/** A scroll within this many milliseconds of user input, or of another user scroll, counts as user-initiated. */
const userScrollMs = 1500

/** Tracks the scroll position: scrolling up stops following, and reaching the bottom resumes it. */
function useReader(
  lines: Lines,
  { buffer, isFollowing, onFollow, onReadOn }: Pick<Props, 'buffer' | 'isFollowing' | 'onFollow' | 'onReadOn'>,
) {
  const top = useRef(0)
  const touched = useRef(-userScrollMs)
  const goTo = useCallback((index: number) => lines.scrollToIndex(index, { align: 'center' }), [lines])
  const touch = (event: { timeStamp: number }) => {
    touched.current = event.timeStamp
  }
  const onScroll = (event: UIEvent<HTMLDivElement>) => {
    const box = event.currentTarget
    const moved = box.scrollTop - top.current
    const left = box.scrollHeight - box.scrollTop - box.clientHeight
    top.current = box.scrollTop
    // Adding and dropping lines also scrolls the list.
    if (event.timeStamp - touched.current > userScrollMs) return
    touched.current = event.timeStamp
    if (isFollowing && moved < 0 && left > nearEnd) onFollow(false)
    else if (!isFollowing && buffer.isFull && left < 3 * box.clientHeight) onReadOn()
    else if (!isFollowing && moved > 0 && left <= nearEnd) onFollow(true)
  }
  return { goTo, hands: { onScroll, onWheel: touch, onTouchMove: touch, onKeyDown: touch, onPointerDown: touch } }
}

interface Props {
  buffer: LogBuffer
  /** The buffer's rows at the page's last render. Scrolling also re-renders the list, which must not use newer rows. */
  rows: readonly LogRow[]
  isFollowing: boolean
  onFollow: (follows: boolean) => void
  onReadOn: () => void
  lineView: LineView
  wraps: boolean
  /** The current search match. */
  current: number | null
  /** The timestamp of the line to scroll into view once it is loaded. */
  show: string | undefined
  /** The timestamp of the line that the URL links to. */
  linked: string | undefined
  /** Provides the timestamp of the first visible line on demand. */
  place: { current: () => string }
}

export function LogList(props: Props): ReactElement {
  const { buffer, rows, isFollowing, lineView, wraps, current, show, linked, place } = props
  const box = useRef<HTMLDivElement>(null)
  const [height] = useState(lineHeight)
  const lines: Lines = useVirtualizer<HTMLDivElement, HTMLDivElement, number>({
    count: rows.length,
    getScrollElement: () => box.current,
    estimateSize: useCallback(() => height, [height]),
    getItemKey: useCallback((index: number) => rows[index]?.seq ?? -1, [rows]),
    anchorTo: 'end',
    scrollEndThreshold: nearEnd,
    overscan: 8,
  })
  const { goTo, hands } = useReader(lines, props)
  const first = rows[0]?.seq ?? 0
  const last = rows.at(-1)?.seq ?? -1
  useEffect(() => forgetHeights(lines, first), [lines, first])
  useNewHeights(lines, `${wraps} ${lineView.timeOf !== null}`, isFollowing)
  useLayoutEffect(() => {
    if (isFollowing && last >= 0) lines.scrollToEnd()
  }, [lines, isFollowing, last])

  useLayoutEffect(() => {
    const index = current === null ? -1 : buffer.indexOf(current)
    if (index >= 0) goTo(index)
  }, [goTo, buffer, current])
  const shown = useRef<string>(undefined)
  useLayoutEffect(() => {
    if (!show || shown.current === show) return
    const found = indexAt(rows, show)
    if (found < 0) return
    shown.current = show
    goTo(found)
  })

  const items = lines.getVirtualItems()
  place.current = () =>
    rows.slice(lines.getVirtualItemForOffset(lines.scrollOffset ?? 0)?.index ?? 0).find((row) => row.time)?.time ?? ''
  return (
    <div
      ref={box}
      className="log-lines"
      data-wraps={wraps || undefined}
      role="log"
      aria-live="off"
      aria-label="Log lines"
      tabIndex={0}
      {...hands}
      style={{ '--names': `${lineView.nameLength}ch` }}
    >
      <div className="log-all" style={{ height: lines.getTotalSize() }}>
        <div className="log-shown" style={{ transform: `translateY(${items[0]?.start ?? 0}px)` }}>
          {items.map((item) => {
            const row = rows[item.index]
            return (
              row && (
                <div key={item.key} ref={wraps ? lines.measureElement : undefined} data-index={item.index}>
                  <LogLineRow
                    row={row}
                    lineView={lineView}
                    isCurrent={row.seq === current}
                    isLinked={row.time !== '' && row.time === linked}
                  />
                </div>
              )
            )
          })}
        </div>
      </div>
    </div>
  )
}
