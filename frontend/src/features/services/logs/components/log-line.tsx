/** One log line. Its content is always rendered as text, never as markup. */
import { memo, type ReactElement } from 'react'
import { fullTime } from '../../../../lib/format'
import type { LogRow } from '../rules/buffer'
import { splitByMatch } from '../rules/search'

const colours = ['stream', 'database', 'cache', 'compute', 'ml', 'observe']

export interface LineView {
  /** The text to highlight. */
  search: string
  timeOf: ((time: string) => string) | null
  nameOf: ((row: LogRow) => string) | null
  /** The length of the longest name, in characters. */
  nameLength: number
  linkOf: (time: string) => string
  onLink: (time: string) => void
}

export const LogLineRow = memo(function LogLineRow({
  row,
  lineView,
  isCurrent,
  isLinked,
}: {
  row: LogRow
  lineView: LineView
  isCurrent: boolean
  isLinked: boolean
}): ReactElement {
  const { time, source, level, text } = row
  if (!source) return <div className="log-note">{text}</div>
  return (
    <div className={`log-line ${level}`} data-current={isCurrent || undefined} data-linked={isLinked || undefined}>
      {lineView.timeOf && time && (
        <a
          className="log-time"
          href={lineView.linkOf(time)}
          onClick={(event) => {
            if (event.metaKey || event.ctrlKey || event.shiftKey) return
            event.preventDefault()
            lineView.onLink(time)
          }}
          title={`${fullTime(time)}. Copy the link to this line`}
          tabIndex={-1}
        >
          {lineView.timeOf(time)}
        </a>
      )}
      {lineView.nameOf && (
        <span
          className={`log-source c-${colours[source.number % colours.length]}`}
          title={`${source.pod}/${source.container}`}
        >
          {lineView.nameOf(row)}
        </span>
      )}
      <span className="log-text">
        {splitByMatch(text, lineView.search).map((piece, index) =>
          piece.isMatch ? <mark key={index}>{piece.text}</mark> : piece.text,
        )}
      </span>
    </div>
  )
})
