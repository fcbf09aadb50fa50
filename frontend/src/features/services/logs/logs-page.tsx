/** The logs of a service: all its containers in one view, live. */
import './logs.css'
import { useHotkeys, useLocalStorage } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useParams } from '@tanstack/react-router'
import { type ReactElement, useCallback, useMemo, useRef, useState } from 'react'
import { apiUrl } from '../../../api/client'
import type { LogContainer, Service } from '../../../api/types'
import { copyText } from '../../../components/copy-button'
import { toast } from '../../../components/toasts'
import { serviceQuery } from '../../../lib/subjects'
import type { LineView } from './components/log-line'
import { LogList } from './components/log-list'
import { LogNotes, NoLines } from './components/log-state'
import { JumpToNewest, LogStatus } from './components/log-status'
import { LogStoreLink } from './components/log-store-link'
import { LogActions, LogFilters, LogSearch, LogTime } from './components/log-tools'
import type { LogBuffer } from './rules/buffer'
import { asText } from './rules/buffer'
import { nextMatch } from './rules/search'
import { lineTime, sourceName } from './rules/texts'
import {
  initialLines,
  isFiltered,
  type LogView,
  logQuery,
  maxInitialLines,
  type Start,
  shownContainers,
  startAt,
} from './rules/view'
import { type LogStream, useLogStream } from './use-log-stream'
import { linkTo, useFailingFirst, useLogView } from './use-log-view'

/** Display options, memoized so that lines do not re-render. */
function useLineView(
  service: string,
  search: string,
  times: boolean,
  containers: LogContainer[],
  choose: (change: LogView) => void,
): LineView {
  const hasContainers = new Set(containers.map((one) => one.container)).size > 1
  const nameLength = Math.max(0, ...containers.map((one) => sourceName(one, service, hasContainers).length))
  const hasNames = containers.length > 1
  const onLink = useCallback(
    async (time: string) => {
      choose({ at: time })
      toast((await copyText(linkTo(time))) ? 'Link to this line copied' : 'The URL now links to this line')
    },
    [choose],
  )
  return useMemo(() => {
    const now = Date.now()
    return {
      search,
      timeOf: times ? (time) => lineTime(time, now) : null,
      nameOf: hasNames ? ({ source }) => (source ? sourceName(source, service, hasContainers) : '') : null,
      nameLength,
      linkOf: linkTo,
      onLink: (time) => void onLink(time),
    }
  }, [search, times, service, hasNames, hasContainers, nameLength, onLink])
}

interface Reading {
  start: Start
  begin: (start: Start) => void
  isFollowing: boolean
  follow: (follows: boolean) => void
}

/** The start position of the log, and whether it follows the end. */
function useReading(at: string | undefined, choose: (change: LogView) => void): Reading {
  const [start, setStart] = useState(startAt(at))
  const [isFollowing, setFollowing] = useState(!start.show)
  const begin = useCallback(
    (next: Start) => {
      setStart(next)
      setFollowing(!next.show)
      choose({ at: next.at })
    },
    [choose],
  )
  const follow = useCallback((follows: boolean) => {
    setFollowing(follows)
    if (follows) setStart((now) => ({ ...now, show: undefined }))
  }, [])
  return { start, begin, isFollowing, follow }
}

/** A log display option, stored in this browser. */
function useSwitch(name: string, isOnAtFirst: boolean): [boolean, (isOn: boolean) => void] {
  const key = `anywhere.logs.${name}`
  const [isOn, turn] = useLocalStorage({ key, defaultValue: isOnAtFirst, getInitialValueInEffect: false })
  return [isOn, turn]
}

/** The current search match; moving to another one stops following. */
function useMatches({ buffer }: LogStream, search: string, follow: (follows: boolean) => void) {
  const [at, setAt] = useState<{ buffer: LogBuffer; search: string; seq: number } | null>(null)
  const current = at?.buffer === buffer && at.search === search ? at.seq : null
  const step = (by: 1 | -1) => {
    const next = nextMatch(buffer.matches, current, by)
    if (next === undefined) return
    follow(false)
    setAt({ buffer, search, seq: next })
  }
  return { current, step }
}

function LogsView({ service, onRetry }: { service: Service; onRetry: () => void }): ReactElement {
  const { view, choose } = useLogView()
  const { start, begin, isFollowing, follow } = useReading(view.at, choose)
  const [wraps, setWraps] = useSwitch('wrap', true)
  const [times, setTimes] = useSwitch('times', true)
  const [isLarge, setLarge] = useState(false)
  const place = useRef(() => '')
  const search = view.q ?? ''
  const query = logQuery(view, start)
  const stream = useLogStream(service.id, query, { isFollowing, search })
  const { buffer } = stream
  const all = stream.containers ?? []
  const containers = shownContainers(all, view)
  const failing = useFailingFirst(stream.containers, view, choose)
  const lineView = useLineView(service.name, search, times, containers, choose)
  const { current, step } = useMatches(stream, search, follow)

  const toNewest = () => {
    if (start.at || buffer.isFull) begin(startAt(undefined))
    else follow(true)
  }
  useHotkeys([
    ['End', toNewest],
    ['Escape', () => setLarge(false)],
  ])
  const filter = (change: LogView) => {
    choose(change)
    const isSameLog = 'q' in change && !view.only
    if (!isSameLog && !start.at) follow(true)
  }
  const older = () => begin({ lines: maxInitialLines, show: buffer.rows.find((row) => row.time)?.time })
  const hasOlder =
    !start.at && !view.since && !buffer.hasDropped && start.lines === initialLines && buffer.rows.length >= initialLines
  const download = apiUrl('/services/{id}/logs/', {
    path: { id: service.id },
    query: { ...query, limit: undefined, download: true },
  })
  return (
    <section className="card logs" aria-label="Logs" data-large={isLarge || undefined}>
      <div className="row pad log-tools">
        <LogSearch
          view={view}
          choose={filter}
          matches={buffer.matches.length}
          place={current === null ? 0 : buffer.matches.indexOf(current) + 1}
          onStep={step}
        />
        <div className="row log-filters">
          <LogFilters view={view} choose={filter} containers={all} service={service.name} />
          <LogTime view={view} choose={filter} moment={start.at} onMoment={(at) => begin(startAt(at))} />
          {(view.previous || containers.some((one) => one.has_previous)) && (
            <button
              type="button"
              className="chip"
              aria-pressed={Boolean(view.previous)}
              onClick={() => filter({ previous: view.previous ? undefined : true })}
            >
              Previous run
            </button>
          )}
        </div>
      </div>
      <div className="row pad log-head">
        <LogStatus
          stream={stream}
          isFollowing={isFollowing}
          failing={failing}
          onAll={() => filter({ pod: undefined, container: undefined })}
          onOlder={hasOlder ? older : undefined}
        />
        <LogStoreLink service={service} shown={containers[0]} at={start.at} />
        <LogActions
          isFollowing={isFollowing}
          onFollow={(follows) => (follows ? toNewest() : follow(false))}
          switches={[
            { label: 'Wrap', isOn: wraps, turn: setWraps },
            { label: 'Times', isOn: times, turn: setTimes },
            { label: 'Expand', isOn: isLarge, turn: setLarge },
          ]}
          text={() => asText(buffer.rows)}
          link={() => linkTo(place.current())}
          download={download}
        />
      </div>
      {buffer.rows.length === 0 ? (
        <NoLines
          stream={stream}
          containers={containers}
          isFiltered={isFiltered(view)}
          onClear={() => filter({ level: undefined, only: undefined })}
          onRetry={onRetry}
        />
      ) : (
        <>
          <LogNotes stream={stream} containers={containers} service={service.name} onRetry={onRetry} />
          <LogList
            buffer={buffer}
            rows={[...buffer.rows]}
            isFollowing={isFollowing}
            onFollow={follow}
            onReadOn={stream.readOn}
            lineView={lineView}
            wraps={wraps}
            current={current}
            show={start.show}
            linked={view.at}
            place={place}
          />
          {!isFollowing && <JumpToNewest buffer={buffer} counts={!start.show} onClick={toNewest} />}
        </>
      )}
    </section>
  )
}

export function LogsPage(): ReactElement | null {
  const { id } = useParams({ from: '/app/o/$org/services/$id/logs' })
  const { data: service } = useQuery(serviceQuery(id))
  const [attempt, setAttempt] = useState(0)
  return service ? (
    <LogsView key={`${id} ${attempt}`} service={service} onRetry={() => setAttempt((count) => count + 1)} />
  ) : null
}
