/** Meters with a text value: "31 of 48 cores". */
import type { ReactElement } from 'react'

export function Bar({
  part,
  of,
  text,
  stale = false,
  warnAt = 0.85,
}: {
  part: number
  of: number
  text: string
  stale?: boolean
  warnAt?: number
}): ReactElement {
  const share = of > 0 ? Math.min(1, part / of) : 0
  return (
    <div className={`bar${stale ? ' stale' : ''}`} role="img" aria-label={text}>
      <i className={share >= warnAt ? 'warn' : ''} style={{ '--p': `${Math.floor(share * 1000) / 10}%` }} />
    </div>
  )
}

/** A labelled bar with its value on the right. */
export function Meter({
  label,
  text,
  part,
  of,
  stale,
  warnAt,
}: {
  label: string
  text: string
  part: number
  of: number
  stale?: boolean
  warnAt?: number
}): ReactElement {
  return (
    <div className="meter">
      <span>{label}</span>
      <span className="num dim">{text}</span>
      <Bar part={part} of={of} text={`${label}: ${text}`} stale={stale} warnAt={warnAt} />
    </div>
  )
}
