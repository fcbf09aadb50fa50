/** One run with its log. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { JobRunDetail } from '../../../api/types'
import { Button } from '../../../components/button'
import { CopyButton } from '../../../components/copy-button'
import { ConfirmDialog } from '../../../components/dialog'
import { QueryView, Skeleton } from '../../../components/states'
import { clock } from '../../../lib/format'
import { useMayOperate } from '../../../lib/session'
import { runQuery, useStopRun } from '../api/runs'
import { RunState } from './run-state'

/** With several workers or attempts, each line has the end of its pod's name. */
function logText({ log, name }: JobRunDetail): string {
  const isMixed = log.some(({ pod }) => pod !== log[0]?.pod)
  return log
    .map(({ time, pod, text }) => `${time && clock(time)} ${isMixed ? pod.replace(`${name}-`, '') : ''} ${text}`)
    .join('\n')
}

function StopButton({ service, number }: { service: string; number: number }): ReactElement {
  const stop = useStopRun(service, number)
  const [isAsking, setAsking] = useState(false)
  return (
    <>
      <Button small onClick={() => setAsking(true)}>
        Stop
      </Button>
      <ConfirmDialog
        title={`Stop run ${number}`}
        opened={isAsking}
        verb="Stop"
        keep="Let it run"
        busy={stop.isPending}
        problem={stop.error}
        onClose={() => setAsking(false)}
        onConfirm={() => stop.mutate()}
      >
        <p>Its pods end, and what they have not saved is lost. The log and the schedule stay.</p>
        {stop.data?.error && <p role="alert">It was not stopped. {stop.data.error.detail}</p>}
      </ConfirmDialog>
    </>
  )
}

export function RunCard({ service, number }: { service: string; number: number }): ReactElement {
  const query = useQuery(runQuery(service, number))
  const mayOperate = useMayOperate()
  const text = query.data ? logText(query.data) : ''
  return (
    <section className="card" aria-labelledby="run">
      <header>
        <h2 id="run">
          Run {number}
          {query.data?.command && ` of ${query.data.command}`}
        </h2>
        <span role="status">{query.data && <RunState state={query.data.state} />}</span>
        <div className="row end">
          {text && <CopyButton text={text} label="Copy the log" icon />}
          {mayOperate && query.data?.finished_at === null && <StopButton service={service} number={number} />}
        </div>
      </header>
      <div className="pad stack">
        <QueryView query={query} what="the run" skeleton={<Skeleton width="60%" />}>
          {(run) => (
            <>
              {run.message && <p className="break">{run.message}</p>}
              {text ? (
                <div className="code run-log" tabIndex={0} role="log" aria-live="off" aria-label="Log">
                  <div>{text}</div>
                </div>
              ) : (
                <p className="dim">{run.is_log_final ? 'No output was saved.' : 'No output yet.'}</p>
              )}
              {run.is_log_cut && (
                <p className="small dim">Only the end is kept. While the pods exist, the Logs tab has more.</p>
              )}
            </>
          )}
        </QueryView>
      </div>
    </section>
  )
}
