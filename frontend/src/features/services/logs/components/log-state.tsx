/** Empty states of the log, and notes about problems with the lines shown. */
import { type ReactElement, useEffect, useState } from 'react'
import type { LogContainer } from '../../../../api/types'
import { Button } from '../../../../components/button'
import { VerdictIcon } from '../../../../components/icon'
import { ProblemPanel } from '../../../../components/problem-panel'
import { Empty, Loading, Skeleton } from '../../../../components/states'
import { emptyTexts, logTexts, shortPod } from '../rules/texts'
import type { LogStream } from '../use-log-stream'

/** Existing lines are expected within this many milliseconds of the container list. */
const firstLinesWithin = 1000

/** Shown instead of an empty log: an error, a loading state, or why there are no lines. */
export function NoLines({
  stream,
  containers,
  isFiltered,
  onClear,
  onRetry,
}: {
  stream: LogStream
  containers: LogContainer[]
  isFiltered: boolean
  onClear: () => void
  onRetry: () => void
}): ReactElement {
  const { isOpen, refusal, problem, line } = stream
  const [isQuiet, setQuiet] = useState(false)
  useEffect(() => {
    if (!isOpen) return
    const timer = setTimeout(() => setQuiet(true), firstLinesWithin)
    return () => {
      clearTimeout(timer)
      setQuiet(false)
    }
  }, [isOpen])
  if (refusal) return <ProblemPanel problem={refusal} onRetry={onRetry} />
  if (problem)
    return (
      <Empty title={problem.title} action={line === 'ended' ? <Button onClick={onRetry}>Retry</Button> : undefined}>
        {problem.detail} {line !== 'ended' && 'Retrying.'}
      </Empty>
    )
  if (!isQuiet && line !== 'ended') {
    return (
      <div className="pad">
        <Loading what="the log" onRetry={onRetry}>
          {[70, 92, 55, 80, 64].map((width) => (
            <Skeleton key={width} width={`${width}%`} />
          ))}
        </Loading>
      </div>
    )
  }
  if (isFiltered)
    return (
      <Empty title="No line matches" action={<Button onClick={onClear}>Clear filters</Button>}>
        The filters hide the other lines. New ones that match appear here.
      </Empty>
    )
  const { title, text } = emptyTexts(containers)
  return <Empty title={title}>{text}</Empty>
}

/** Errors that affect part of the log while other lines are shown. */
export function LogNotes({
  stream,
  containers,
  service,
  onRetry,
}: {
  stream: LogStream
  containers: LogContainer[]
  service: string
  onRetry: () => void
}): ReactElement | null {
  const { problem, refusal, line } = stream
  const reason = refusal ?? problem
  const silent = containers.filter((one) => one.message)
  if (reason) {
    return (
      <div className="note v-degraded" role="status">
        <VerdictIcon verdict="degraded" />
        <p className="grow break">
          <b>{reason.title}.</b> {reason.detail} {line !== 'ended' && 'Retrying.'}
        </p>
        {line === 'ended' && (
          <Button small onClick={onRetry}>
            Retry
          </Button>
        )}
      </div>
    )
  }
  if (line === 'lost')
    return (
      <div className="strip" role="status">
        {logTexts.retrying}
      </div>
    )
  if (silent.length === 0) return null
  return (
    <details className="note small">
      <summary>
        {silent.length === 1 ? '1 container has no log to show' : `${silent.length} containers have no log to show`}
      </summary>
      <ul>
        {silent.map((one) => (
          <li key={`${one.pod}/${one.container}`} className="break">
            <b>
              {shortPod(one.pod, service)}/{one.container}
            </b>{' '}
            {one.message}
          </li>
        ))}
      </ul>
    </details>
  )
}
