/** The services of an environment as lists of boxes, with a line for each binding where the screen is wide enough. */
import { type ReactElement, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { SearchField } from '../../../components/search-field'
import { count } from '../../../lib/format'
import { arrow, type Frame } from '../rules/arrow'
import { type Box, layOut, narrowed, type Placed } from '../rules/graph'
import { GraphBox, type Names } from './graph-box'

/** An environment with more services than this gets a filter. */
const FEW = 12

interface Line {
  from: string
  to: string
  path: string
}

function frameOf({ offsetLeft: left, offsetTop: top, offsetWidth, offsetHeight }: HTMLElement): Frame {
  return { left, top, right: left + offsetWidth, bottom: top + offsetHeight }
}

/** Arrows between the boxes as the browser has placed them. One that would point backwards is left out. */
function measure(drawing: HTMLElement, boxes: Box[]): Line[] {
  const places = new Map([...drawing.querySelectorAll<HTMLElement>('[data-box]')].map((one) => [one.dataset.box, one]))
  const frames = [...places.values()].map(frameOf)
  return boxes.flatMap(({ id: from, uses }) =>
    uses.flatMap((to) => {
      const [a, b] = [places.get(from), places.get(to)]
      if (!a || !b || b.offsetLeft <= a.offsetLeft) return []
      return [{ from, to, path: arrow(frameOf(a), frameOf(b), frames) }]
    }),
  )
}

function Drawing({ columns, names }: { columns: Box[][]; names: Names }): ReactElement {
  const area = useRef<HTMLDivElement>(null)
  const [lines, setLines] = useState<Line[]>([])
  const [lit, setLit] = useState<string | null>(null)
  useLayoutEffect(() => {
    const drawing = area.current
    if (!drawing) return
    const draw = () => setLines(measure(drawing, columns.flat()))
    const observer = new ResizeObserver(draw)
    observer.observe(drawing)
    draw()
    return () => observer.disconnect()
  }, [columns])
  return (
    <div className="graph-scroll">
      <div className="drawing" ref={area}>
        <svg aria-hidden="true">
          {lines.map(({ from, to, path }) => (
            <path key={from + to} d={path} className={lit === from || lit === to ? 'lit' : undefined} />
          ))}
        </svg>
        {columns.map((column, i) => (
          <ul key={i}>
            {column.map((box) => (
              <GraphBox key={box.id} box={box} names={names} onLit={setLit} />
            ))}
          </ul>
        ))}
      </div>
    </div>
  )
}

export function Graph({ services }: { services: Placed[] }): ReactElement {
  const [text, setText] = useState('')
  const [isUnhealthyOnly, setUnhealthyOnly] = useState(false)
  const isFiltered = text !== '' || isUnhealthyOnly
  const shown = useMemo(() => narrowed(services, text, isUnhealthyOnly), [services, text, isUnhealthyOnly])
  const { drawings, others } = useMemo(() => layOut(shown), [shown])
  const names = new Map(services.map((one) => [one.id, one.name]))
  return (
    <section className="stack" aria-label="Services and their bindings">
      {(services.length > FEW || isFiltered) && (
        <div className="row">
          <SearchField label="Filter the services" placeholder="Name or package" value={text} onChange={setText} />
          <button
            type="button"
            className="chip"
            aria-pressed={isUnhealthyOnly}
            onClick={() => setUnhealthyOnly(!isUnhealthyOnly)}
          >
            Not healthy <span className="n">{services.filter((one) => one.verdict !== 'healthy').length}</span>
          </button>
          <span className="small dim" role="status">
            {isFiltered && `${shown.length} of `}
            {count(services.length, 'service')}
          </span>
        </div>
      )}
      <div className="card graph stack">
        {shown.length === 0 && <p className="dim">No service matches.</p>}
        {drawings.map((columns) => (
          <Drawing key={columns[0]?.[0]?.id} columns={columns} names={names} />
        ))}
        {others.length > 0 && (
          <ul className="graph-others">
            {others.map((box) => (
              <GraphBox key={box.id} box={box} names={names} />
            ))}
          </ul>
        )}
      </div>
    </section>
  )
}
