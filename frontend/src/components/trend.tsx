/** A number as it is now, over columns that show how it came about. Put several into a `.trends`. */
import { type ReactElement, type ReactNode, useId } from 'react'
import './trend.css'

export interface TrendPoint {
  at: string
  value: number
}

const day = (at: string) => new Date(at).toLocaleDateString('en-GB', { day: 'numeric', month: 'short' })
const rounded = (value: number) => Math.round(value).toLocaleString('en')

/** "3 more than on 2 Dec": the last point beside the first. */
export function changeText(points: TrendPoint[]): string {
  const [first, last] = [points[0], points.at(-1)]
  if (!first || !last) return ''
  const change = last.value - first.value
  const amount = change === 0 ? 'as many as' : `${rounded(Math.abs(change))} ${change > 0 ? 'more' : 'fewer'} than`
  return `${amount} on ${day(first.at)}`
}

/** `points` are oldest first. The number is the last point's, unless `now` gives another; `children` explain it. */
export function Trend({
  title,
  points,
  now = points.at(-1)?.value ?? 0,
  unit = '',
  children,
}: {
  title: ReactNode
  points: TrendPoint[]
  now?: number
  /** What a column counts, if the title does not say it. */
  unit?: string
  children: ReactNode
}): ReactElement {
  const id = useId()
  const most = Math.max(0, ...points.map(({ value }) => value))
  return (
    <section className="card trend" aria-labelledby={id}>
      <header>
        <h2 id={id}>{title}</h2>
      </header>
      <div className="pad">
        <p>
          <span className="big-num">{rounded(now)}</span> <span className="small dim block-line">{children}</span>
        </p>
        <ol>
          {points.map(({ at, value }) => {
            const text = `${day(at)}: ${rounded(value)} ${unit}`.trim()
            return (
              <li key={at} title={text} style={{ '--p': value > 0 ? `max(2px, ${(value / most) * 100}%)` : '0' }}>
                <span className="vh">{text}</span>
              </li>
            )
          })}
        </ol>
        <p className="axis small faint" aria-hidden>
          <span>{points[0] && day(points[0].at)}</span>
          {most > 0 && <span>{`peak ${rounded(most)} ${unit}`}</span>}
          <span>now</span>
        </p>
      </div>
    </section>
  )
}
