/** Whether a log is live, how much is loaded, and the jump to the newest line. */
import { type ReactElement, useState } from 'react'
import type { LogContainer } from '../../../../api/types'
import { Button } from '../../../../components/button'
import { Icon } from '../../../../components/icon'
import { type LogBuffer, maxLines } from '../rules/buffer'
import { logTexts } from '../rules/texts'
import type { LogStream } from '../use-log-stream'

const number = (count: number): string => count.toLocaleString('en-GB')

function stateWord({ line, refusal, problem }: LogStream, isFollowing: boolean): string {
  if (refusal || problem) return logTexts.notLive
  if (line === 'ended') return logTexts.complete
  if (line === 'connecting') return logTexts.connecting
  if (line === 'lost') return logTexts.notLive
  return isFollowing ? logTexts.live : logTexts.paused
}

export function LogStatus({
  stream,
  isFollowing,
  failing,
  onAll,
  onOlder,
}: {
  stream: LogStream
  isFollowing: boolean
  failing: LogContainer | null
  onAll: () => void
  onOlder?: () => void
}): ReactElement {
  const { rows, hasDropped } = stream.buffer
  return (
    <p className="grow small dim">
      <b role="status">{stateWord(stream, isFollowing)}</b>
      {rows.length > 0 && (
        <span className="num">
          {' '}
          · {number(rows.length)} {rows.length === 1 ? 'line' : 'lines'}
        </span>
      )}
      {hasDropped && <> · the newest {number(maxLines)} stay on this page</>}
      {onOlder && (
        <>
          {' '}
          ·{' '}
          <button type="button" className="link-btn" onClick={onOlder}>
            Show older lines
          </button>
        </>
      )}
      {failing && (
        <>
          {' '}
          ·{' '}
          <span className="break">
            {failing.pod}/{failing.container}
          </span>{' '}
          is failing, so it is shown first.{' '}
          <button type="button" className="link-btn" onClick={onAll}>
            Show all containers
          </button>
        </>
      )}
    </p>
  )
}

/** Counts new lines since the user scrolled away from the end; no count if the view did not start there. */
export function JumpToNewest({
  buffer,
  counts,
  onClick,
}: {
  buffer: LogBuffer
  counts: boolean
  onClick: () => void
}): ReactElement {
  const [read] = useState(buffer.last)
  const count = counts ? buffer.last - read : 0
  const text = count === 0 ? logTexts.toNewest : logTexts.newLines(count, number(count), buffer.isFull)
  return (
    <Button small className="to-newest" onClick={onClick}>
      <Icon name="down" />
      {text}
    </Button>
  )
}
