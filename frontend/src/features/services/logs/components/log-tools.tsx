/** Search, filters and other log actions. */
import type { ReactElement } from 'react'
import type { LogContainer } from '../../../../api/types'
import { CopyButton } from '../../../../components/copy-button'
import { FilterMenu } from '../../../../components/filter-menu'
import { Icon, VerdictIcon } from '../../../../components/icon'
import { SearchField } from '../../../../components/search-field'
import { joinValues, valuesOf } from '../../../../lib/service-filters'
import { levels } from '../rules/messages'
import { logTexts, shortPod } from '../rules/texts'
import type { LogView } from '../rules/view'

const levelLabels = { error: 'Error', warning: 'Warning', info: 'Info', debug: 'Debug' }
const ages = {
  '': 'Newest lines',
  '5m': 'Last 5 minutes',
  '15m': 'Last 15 minutes',
  '1h': 'Last hour',
  '6h': 'Last 6 hours',
  '1d': 'Last 24 hours',
  '3650d': 'All available',
}

export type SetLogView = (change: LogView) => void

/** The search with its match count and previous/next navigation. */
export function LogSearch({
  view,
  choose,
  matches,
  place,
  onStep,
}: {
  view: LogView
  choose: SetLogView
  matches: number
  place: number
  onStep: (step: 1 | -1) => void
}): ReactElement {
  return (
    <div className="row log-search">
      <SearchField
        label="Search the log"
        placeholder="Search the log"
        value={view.q ?? ''}
        onChange={(q) => choose({ q: q || undefined })}
        onEnter={(isBack) => onStep(isBack ? -1 : 1)}
      />
      {view.q && (
        <>
          <span className="small dim num" role="status">
            {place > 0 ? `${place.toLocaleString('en-GB')} of ` : ''}
            {matches.toLocaleString('en-GB')} {logTexts.matches(matches)}
          </span>
          <button
            type="button"
            className="icon-btn"
            aria-label="Previous match"
            disabled={matches === 0}
            onClick={() => onStep(-1)}
          >
            <Icon name="up" />
          </button>
          <button
            type="button"
            className="icon-btn"
            aria-label="Next match"
            disabled={matches === 0}
            onClick={() => onStep(1)}
          >
            <Icon name="down" />
          </button>
          <button
            type="button"
            className="chip"
            aria-pressed={Boolean(view.only)}
            onClick={() => choose({ only: view.only ? undefined : true })}
          >
            Only matches
          </button>
        </>
      )}
    </div>
  )
}

export function LogFilters({
  view,
  choose,
  containers,
  service,
}: {
  view: LogView
  choose: SetLogView
  containers: LogContainer[]
  service: string
}): ReactElement {
  const failing = new Set(containers.filter((one) => one.failing).flatMap((one) => [one.pod, `/${one.container}`]))
  const option = (value: string, label: string, key = value) => ({
    value,
    label,
    shape: failing.has(key) ? (
      <>
        <VerdictIcon verdict="failed" label="Failing" /> {label}
      </>
    ) : (
      label
    ),
  })
  const pods = [...new Set(containers.map((one) => one.pod))].map((pod) => option(pod, shortPod(pod, service)))
  const names = [...new Set(containers.map((one) => one.container))].map((name) => option(name, name, `/${name}`))
  const menu = (
    label: string,
    key: 'pod' | 'container' | 'level',
    options: Parameters<typeof FilterMenu>[0]['options'],
  ) => (
    <FilterMenu
      label={label}
      options={options}
      chosen={valuesOf(view[key])}
      onChange={(values) => choose({ [key]: joinValues(values) })}
    />
  )
  return (
    <>
      {(pods.length > 1 || view.pod) && menu('Pod', 'pod', pods)}
      {(names.length > 1 || view.container) && menu('Container', 'container', names)}
      {menu(
        'Level',
        'level',
        levels.map((level) => option(level, levelLabels[level])),
      )}
    </>
  )
}

/** The start of the log: a relative age or an absolute time. */
export function LogTime({
  view,
  choose,
  moment,
  onMoment,
}: {
  view: LogView
  choose: SetLogView
  moment: string | undefined
  onMoment: (time: string | undefined) => void
}): ReactElement {
  const local = moment === undefined ? '' : localInput(moment)
  const onChange = (value: string) => {
    if (value === 'from') onMoment(new Date(Date.now() - 3_600_000).toISOString())
    else {
      if (moment !== undefined) onMoment(undefined)
      choose({ since: value || undefined })
    }
  }
  return (
    <>
      <select
        className="in auto"
        aria-label="Time"
        value={moment === undefined ? (view.since ?? '') : 'from'}
        onChange={(event) => onChange(event.target.value)}
      >
        {Object.entries(ages).map(([age, label]) => (
          <option key={age} value={age}>
            {label}
          </option>
        ))}
        {view.since && !(view.since in ages) && <option value={view.since}>Since {view.since}</option>}
        <option value="from">From a time…</option>
      </select>
      {moment !== undefined && (
        <input
          className="in auto"
          type="datetime-local"
          step="1"
          aria-label="From"
          value={local}
          onChange={(event) => {
            if (event.target.value) onMoment(new Date(event.target.value).toISOString())
          }}
        />
      )}
    </>
  )
}

/** A time in `datetime-local` format, in the user's time zone. */
function localInput(time: string): string {
  const date = new Date(time)
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 19)
}

export interface Switch {
  label: string
  isOn: boolean
  turn: (isOn: boolean) => void
}

/** Pause, display options, copy, link, download. */
export function LogActions({
  isFollowing,
  onFollow,
  switches,
  text,
  link,
  download,
}: {
  isFollowing: boolean
  onFollow: (follows: boolean) => void
  switches: Switch[]
  text: () => string
  link: () => string
  download: string
}): ReactElement {
  const turn = isFollowing ? 'Pause' : 'Follow the newest lines'
  return (
    <div className="row log-acts">
      <button type="button" className="icon-btn" aria-label={turn} title={turn} onClick={() => onFollow(!isFollowing)}>
        <Icon name={isFollowing ? 'pause' : 'play'} />
      </button>
      {switches.map(({ label, isOn, turn }) => (
        <button key={label} type="button" className="chip" aria-pressed={isOn} onClick={() => turn(!isOn)}>
          {label}
        </button>
      ))}
      <CopyButton icon label="Copy the lines of this page" text={() => Promise.resolve(text())} />
      <CopyButton icon shape="link" label="Copy a link to this position" text={() => Promise.resolve(link())} />
      <a
        className="icon-btn"
        href={download}
        download
        aria-label="Download all lines the cluster keeps"
        title="Download all lines the cluster keeps"
      >
        <Icon name="down-load" />
      </a>
    </div>
  )
}
