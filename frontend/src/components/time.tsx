/** Live-updating times and ages that cause no layout shift. */
import { type ReactElement, useSyncExternalStore } from 'react'
import { age, ago, dayAndTime, duration, fullTime, inLocalTime, instant, moment, secondsBetween } from '../lib/format'

let now = Date.now()
const listeners = new Set<() => void>()
let timer: ReturnType<typeof setInterval> | undefined

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  timer ??= setInterval(() => {
    now = Date.now()
    for (const listener of listeners) listener()
  }, 1000)
  return () => {
    listeners.delete(listener)
    if (listeners.size === 0) {
      clearInterval(timer)
      timer = undefined
    }
  }
}

/** The current time in milliseconds, updated every second; one timer for the whole page. */
export function useNow(): number {
  return useSyncExternalStore(subscribe, () => now)
}

/** A server message with its times converted to the user's time zone. */
export function TextWithTimes({ text }: { text: string }): ReactElement {
  return <>{inLocalTime(text, Date.now())}</>
}

/** "6 min ago". */
export function TimeAgo({ at }: { at: string }): ReactElement {
  return (
    <time className="num" dateTime={at} title={fullTime(at)}>
      {ago(at, Math.max(useNow(), Date.now() - 1000))}
    </time>
  )
}

/** "14:02" today, "12 Nov" this year. */
export function Moment({ at }: { at: string }): ReactElement {
  return (
    <time className="num" dateTime={at} title={fullTime(at)}>
      {moment(at, useNow())}
    </time>
  )
}

/** "14:02" today, else "12 Nov 14:02": for future times. */
export function Until({ at }: { at: string }): ReactElement {
  return (
    <time className="num" dateTime={at} title={fullTime(at)}>
      {dayAndTime(new Date(at), useNow())}
    </time>
  )
}

/** "14:02:09" today, "12 Nov 14:02:09" this year. */
export function Instant({ at }: { at: string }): ReactElement {
  return (
    <time className="num" dateTime={at} title={fullTime(at)}>
      {instant(at, useNow())}
    </time>
  )
}

/** "for 6 min": how long a state has lasted. */
export function Since({ at, prefix = 'for' }: { at: string; prefix?: string }): ReactElement {
  return (
    <time className="num" dateTime={at} title={fullTime(at)}>
      {prefix} {age(secondsBetween(at, null, Math.max(useNow(), Date.parse(at))))}
    </time>
  )
}

/** "2 min 10 s" between two instants; keeps counting while there is no end. */
export function Duration({ from, to }: { from: string; to: string | null }): ReactElement {
  return <span className="num">{duration(secondsBetween(from, to, useNow()))}</span>
}
