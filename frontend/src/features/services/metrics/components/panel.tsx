/** One panel: title, current value, the plot or its table, and a summary. */
import { type ReactElement, useId, useMemo, useState } from 'react'
import type { MetricMark, MetricPanel } from '../../../../api/types'
import type { SharedCursor } from '../../../../lib/cursor'
import type { Palette } from '../palette'
import { hasGroupedSeries, linesOf, type PlotLine } from '../rules/lines'
import { isOffScale, type Scale, scaleOf } from '../rules/scale'
import { type Sentence, sentence, summaryOf } from '../rules/summary'
import { formatValue } from '../rules/units'
import { Legend } from './legend'
import { PanelTable } from './panel-table'
import { Plot, type PlotActions } from './plot'

/** Props shared by all panels of a page. */
export interface SharedPanelProps {
  times: number[]
  ends: [number, number]
  marks: MetricMark[]
  palette: Palette
  cursor: SharedCursor
  acts: PlotActions
  /** Only the title, the current value and a low plot. */
  isSmall?: boolean
}

/** A plot's scale; it only grows while the range length stays the same. */
function useScale(lines: PlotLine[], unit: MetricPanel['unit'], span: number): Scale {
  const [kept, setKept] = useState<{ span: number; scale: Scale } | null>(null)
  const scale = scaleOf(lines, unit, kept?.span === span ? kept.scale : undefined)
  if (kept?.span === span && kept.scale.from === scale.from && kept.scale.to === scale.to) return kept.scale
  setKept({ span, scale })
  return scale
}

function Body({
  panel,
  common,
  sentenceId,
}: {
  panel: MetricPanel
  common: SharedPanelProps
  sentenceId: string
}): ReactElement {
  const { times, ends, marks, palette, cursor, acts, isSmall } = common
  const lines = useMemo(() => linesOf(panel), [panel])
  const scale = useScale(lines, panel.unit, Math.round(ends[1] - ends[0]))
  const newest = summaryOf(panel)?.at ?? times.length - 1
  return (
    <>
      <Plot
        title={panel.title}
        describedBy={sentenceId}
        drawn={{ kind: panel.kind, unit: panel.unit, lines, times, ends, scale, marks, palette }}
        cursor={cursor}
        acts={acts}
        height={isSmall ? 96 : undefined}
      />
      {!isSmall && (
        <Legend
          lines={lines}
          unit={panel.unit}
          times={times}
          newest={newest}
          cursor={cursor}
          isFar={(line) => isOffScale(line, lines)}
        />
      )}
    </>
  )
}

/** The summary, without repeating the headline value above it. */
function Summary({ id, parts }: { id: string; parts: Sentence }): ReactElement {
  return (
    <p id={id}>
      <span className={parts.isNow ? 'vh' : undefined}>{parts.newest}. </span>
      {parts.range}
    </p>
  )
}

export function Panel({ panel, common }: { panel: MetricPanel; common: SharedPanelProps }): ReactElement {
  const [isTable, setTable] = useState(false)
  const id = useId()
  const summary = useMemo(() => summaryOf(panel), [panel])
  const { times, isSmall } = common
  return (
    <section className="card plot panel" aria-labelledby={id}>
      <div className="top-line">
        <h2 id={id}>{panel.title}</h2>
        {summary && (
          <span className="now" aria-hidden="true">
            {formatValue(summary.now, panel.unit)}
            {summary.label && !isSmall && <small> {summary.label}</small>}
          </span>
        )}
      </div>
      {panel.help && !isSmall && <p className="small dim">{panel.help}</p>}
      {!summary && <p className="no-values dim">{panel.problem || 'No data in this time range.'}</p>}
      {summary && isTable && <PanelTable panel={panel} times={times} />}
      {summary && !isTable && <Body panel={panel} common={common} sentenceId={`${id}-summary`} />}
      {summary && isSmall && (
        <div className="vh">
          <Summary id={`${id}-summary`} parts={sentence(summary, panel, times, Date.now())} />
        </div>
      )}
      {summary && !isSmall && (
        <div className="row apart small dim panel-foot">
          <Summary id={`${id}-summary`} parts={sentence(summary, panel, times, Date.now())} />
          <button type="button" className="link-btn nowrap" aria-describedby={id} onClick={() => setTable(!isTable)}>
            Show as {isTable ? 'plot' : 'table'}
            {!isTable && hasGroupedSeries(panel) && `, all ${panel.series.filter((one) => !one.limit).length}`}
          </button>
        </div>
      )}
      {summary && panel.problem && <p className="small">{panel.problem}</p>}
    </section>
  )
}
