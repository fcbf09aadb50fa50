/** A service's activity: its revisions, and what happened on one time axis and as a list. */
import './timeline.css'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useNavigate, useRouter, useSearch } from '@tanstack/react-router'
import { Fragment, type ReactElement, useMemo, useState } from 'react'
import type { Timeline } from '../../../api/types'
import { CopyButton } from '../../../components/copy-button'
import { RangeChoice } from '../../../components/range-choice'
import { QueryView, SkeletonCard } from '../../../components/states'
import { historyQuery } from '../../../lib/revisions'
import { hasDeployments } from '../../../lib/services'
import { selectedSpan, spanQuery } from '../../../lib/time-span'
import { timelineQuery } from '../api/get-timeline'
import { RevisionsCard } from '../components/revisions-card'
import { useService } from '../use-service'
import { EntryList } from './components/entry-list'
import { Lanes } from './components/lanes'
import { MomentCard } from './components/moment-card'
import { SpanForm } from './components/span-form'
import type { AxisBounds } from './rules/lanes'
import { timelineTexts } from './rules/texts'
import { kinds, type TimelineView, timeText, withSpan } from './rules/view'

/** What data is missing and since when, so that gaps are not mistaken for quiet periods. */
function Limits({ timeline, logs }: { timeline: Timeline; logs: string }): ReactElement {
  const { cut, kept_days: kept } = timeline
  const days = (count: number | null | undefined) => (count ? `${count} days` : 'unlimited')
  return (
    <div className="faint small limits">
      {cut.length > 0 && <p className="warn-text">{timelineTexts.cut(cut.map((kind) => kinds[kind].toLowerCase()))}</p>}
      <p>
        {timelineTexts.kept(days(kept.operation), days(kept.event))} {logs}
      </p>
      <p className="row">
        <i className="hatched" aria-hidden="true" />
        {timelineTexts.notCounted}
      </p>
      <p>{timelineTexts.zone(Intl.DateTimeFormat().resolvedOptions().timeZone)}</p>
    </div>
  )
}

function TimelineTab({ id, org, created }: { id: string; org: string; created: string }): ReactElement {
  const search = useSearch({ from: '/app/o/$org/services/$id/activity' })
  const navigate = useNavigate()
  const router = useRouter()
  const [isFree, setFree] = useState(false)
  const requested = withSpan(search, created, Date.now())
  const choose = (next: TimelineView) => void navigate({ to: '.', search: { ...next }, resetScroll: false })
  const span = spanQuery(requested)
  const query = useQuery({ ...timelineQuery(id, span), placeholderData: keepPreviousData })
  const logs = useQuery({ ...timelineQuery(id, span, 'log'), placeholderData: keepPreviousData })
  const counted = logs.data?.logs ?? (logs.isError ? 'failed' : null)
  const { data } = query
  const view = requested.from && !requested.to && data ? { ...requested, to: timeText(Date.parse(data.to)) } : requested
  const at = view.at ? Date.parse(view.at) : null
  const select = (moment: number | null) => choose({ ...view, at: moment === null ? undefined : timeText(moment) })
  const entries = useMemo(
    () => [...(data?.entries ?? []), ...(logs.data?.entries ?? [])].sort((a, b) => Date.parse(b.at) - Date.parse(a.at)),
    [data, logs.data],
  )
  const ends = useMemo<AxisBounds>(() => [Date.parse(data?.from ?? ''), Date.parse(data?.to ?? '')], [data])
  const linkTo = (moment: string | undefined) => {
    const exact = { at: moment, from: timeText(ends[0]), to: timeText(ends[1]) }
    return window.location.origin + router.buildLocation({ to: '.', search: exact }).href
  }
  return (
    <>
      <div className="row">
        <RangeChoice view={view} choose={({ range, from, to }) => choose({ range, from, to, kind: view.kind })} />
        <button type="button" className="chip" aria-expanded={isFree} onClick={() => setFree(!isFree)}>
          Custom range
        </button>
      </div>
      <QueryView query={query} what="the timeline" skeleton={<Waiting />}>
        {(timeline) => (
          <div className={`stack${query.isPlaceholderData ? ' dimmed' : ''}`} aria-busy={query.isPlaceholderData}>
            {isFree && <SpanForm ends={ends} onSpan={(from, to) => choose({ ...view, from, to })} />}
            <section className="card" aria-labelledby="lanes">
              <header>
                <h2 id="lanes" className="grow">
                  Timeline
                </h2>
                {at === null && <CopyButton shape="link" label="Copy link" text={linkTo(undefined)} />}
              </header>
              <div className="pad">
                <Lanes
                  entries={entries}
                  ends={ends}
                  selected={at}
                  logs={counted}
                  acts={{
                    onMoment: select,
                    onPart: (from, to) => {
                      const part = selectedSpan(view, from, Math.min(to, Date.now() / 1000))
                      if (part) choose(part)
                    },
                    onWhole: () => choose({ range: view.range, kind: view.kind }),
                  }}
                />
                <Limits
                  timeline={timeline}
                  logs={counted === 'failed' ? 'The logs could not be read.' : (counted?.detail ?? '')}
                />
              </div>
            </section>
            {at !== null && (
              <MomentCard
                at={at}
                entries={entries}
                ends={ends}
                org={org}
                service={id}
                link={linkTo(timeText(at))}
                onClose={() => select(null)}
              />
            )}
            <EntryList
              entries={entries}
              org={org}
              selected={at}
              kind={view.kind}
              choose={(kind) => choose({ ...view, kind })}
              onMoment={select}
            />
          </div>
        )}
      </QueryView>
    </>
  )
}

const Waiting = (): ReactElement => (
  <>
    <SkeletonCard lines={6} />
    <SkeletonCard lines={8} />
  </>
)

export function ActivityPage(): ReactElement {
  const { service, org } = useService()
  // The revisions would push the timeline down when they arrive.
  const { isFetched } = useQuery(historyQuery(service.id))
  return (
    <Fragment key={service.id}>
      {!hasDeployments(service) && <RevisionsCard service={service} org={org} />}
      {isFetched && <TimelineTab id={service.id} org={org} created={service.created_at} />}
    </Fragment>
  )
}
