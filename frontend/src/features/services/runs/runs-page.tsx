/** The Runs tab: a job's schedule or an app's scheduled commands, the chosen or newest run, and the run history. */
import './runs.css'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { JobRun, JobRuns } from '../../../api/types'
import { Button } from '../../../components/button'
import { Icon } from '../../../components/icon'
import { ProblemPanel } from '../../../components/problem-panel'
import { Empty, QueryView } from '../../../components/states'
import { TableHead } from '../../../components/table-head'
import { Duration, Until } from '../../../components/time'
import { useMayOperate } from '../../../lib/session'
import { runsQuery, useStartRun } from '../api/runs'
import { useService } from '../use-service'
import { RunCard } from './run-card'
import { RunState } from './run-state'

const to = '/o/$org/services/$id/runs'
const triggers = { change: 'Install or change', schedule: 'Schedule', request: 'Request' }

interface StartProps extends Pick<JobRuns, 'runs' | 'schedule'> {
  /** The name of an app's scheduled command. */
  command?: string
  onStarted: () => void
}

function Start({ runs, schedule, command, onStarted }: StartProps): ReactElement {
  const { service, org } = useService()
  const params = { org, id: service.id }
  const start = useStartRun(service.id)
  const active = runs.find((run) => !run.finished_at && run.command === (command ?? ''))
  const refusal = [
    !useMayOperate() && 'Owners, members and operators can start a run.',
    !service.installed && 'It is not installed yet.',
    service.desired.suspended && 'Nothing starts until it is resumed.',
    active && `Run ${active.number} is in progress.`,
  ].find(Boolean)
  return (
    <>
      <div className="row">
        <p className="grow break">
          {command && <b>{command}: </b>}
          {schedule ? `Runs ${schedule.text} (${schedule.time_zone}). ` : 'No schedule. '}
          {schedule?.next_at && (
            <>
              Next: <Until at={schedule.next_at} />.{' '}
            </>
          )}
          <Link to="/o/$org/services/$id/settings/configuration" params={params} search={{ do: 'change' }}>
            {schedule ? 'Change' : 'Add one'}
          </Link>
          {refusal && <span className="small dim block-line">{refusal}</span>}
        </p>
        <Button
          variant={command ? undefined : 'main'}
          aria-label={command && `Run now: ${command}`}
          busy={start.isPending}
          disabled={Boolean(refusal)}
          onClick={() => start.mutate(command, { onSuccess: onStarted })}
        >
          <Icon name="play" />
          Run now
        </Button>
      </div>
      {start.error ? <ProblemPanel problem={start.error} alert /> : null}
    </>
  )
}

function Row({ run }: { run: JobRun }): ReactElement {
  const { service, org } = useService()
  return (
    <tr>
      <td>
        <b className="num">Run {run.number}</b>
        {run.command && <span className="small dim block-line">{run.command}</span>}
      </td>
      <td>
        <RunState state={run.state} />
      </td>
      <td data-l="Started">
        <Until at={run.started_at} />
      </td>
      <td data-l="Duration">
        <Duration from={run.started_at} to={run.finished_at} />
      </td>
      <td data-l="Started by">
        <span className="break wrap">
          {run.requested_by ?? triggers[run.trigger]}
          {run.reason && <span className="small dim block-line">{run.reason}</span>}
        </span>
      </td>
      <td className="right">
        <Link
          to={to}
          params={{ org, id: service.id }}
          search={{ number: run.number }}
          aria-label={`Log of run ${run.number}`}
        >
          Log
        </Link>
      </td>
    </tr>
  )
}

export function RunsPage(): ReactElement {
  const { service, org } = useService()
  const navigate = useNavigate()
  const [only, setOnly] = useState('')
  const query = useQuery(runsQuery(service.id))
  const chosen = useQuery(runsQuery(service.id, only))
  const show = (command: string) => {
    setOnly(command)
    void navigate({ to, params: { org, id: service.id } })
  }
  const number = useSearch({ from: '/app/o/$org/services/$id/runs' }).number ?? chosen.data?.runs[0]?.number
  return (
    <QueryView query={query} what="the runs">
      {(history) => (
        <>
          {history.problem && (
            <p className="note v-unknown break" role="status">
              This may be out of date. {history.problem}
            </p>
          )}
          {service.state === 'present' && service.is_job && <Start {...history} onStarted={() => show('')} />}
          {service.state === 'present' &&
            history.commands.map((one) => (
              <Start key={one.name} runs={history.runs} schedule={one} command={one.name} onStarted={() => show('')} />
            ))}
          {number && <RunCard key={number} service={service.id} number={number} />}
          <section className="card" aria-labelledby="runs">
            <header>
              <h2 id="runs">Run history</h2>
              {history.commands.length > 1 && (
                <div className="row end">
                  <select
                    className="in"
                    aria-label="Command"
                    value={only}
                    onChange={({ target }) => show(target.value)}
                  >
                    <option value="">All commands</option>
                    {history.commands.map(({ name }) => (
                      <option key={name}>{name}</option>
                    ))}
                  </select>
                </div>
              )}
            </header>
            <QueryView query={chosen} what="the runs">
              {({ runs }) =>
                runs.length === 0 ? (
                  <Empty title="No runs yet">The last 100 runs appear here with their logs.</Empty>
                ) : (
                  <table className="flat">
                    <TableHead columns={['Run', 'State', 'Started', 'Duration', 'Started by']} />
                    <tbody>
                      {runs.map((run) => (
                        <Row key={run.number} run={run} />
                      ))}
                    </tbody>
                  </table>
                )
              }
            </QueryView>
          </section>
        </>
      )}
    </QueryView>
  )
}
