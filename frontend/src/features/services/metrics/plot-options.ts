/** The uPlot options for a panel. Anything that changes while a plot is shown is read from `drawn` on each draw. */
import uPlot from 'uplot'
import type { MetricMark, MetricPanel } from '../../../api/types'
import type { Palette } from './palette'
import type { PlotLine } from './rules/lines'
import type { Scale } from './rules/scale'
import { timeText } from './rules/summary'
import { axisLabel } from './rules/units'

export interface PlotState {
  kind: MetricPanel['kind']
  unit: MetricPanel['unit']
  lines: PlotLine[]
  times: number[]
  /** The bounds of the time axis, in seconds. */
  ends: [number, number]
  scale: Scale
  marks: MetricMark[]
  palette: Palette
}

export interface PlotHandlers {
  onCursor: (at: number | null) => void
  onPart: (from: number, to: number) => void
}

const day = 86_400
const axisWidth = 56
/** The size of the marks below the time axis, in CSS pixels. */
const markSize = 4

/** The data in uPlot's column format. */
export const columns = ({ times, lines }: PlotState): uPlot.AlignedData =>
  [times, ...lines.map((line) => line.values)] as unknown as uPlot.AlignedData

/** Isolated values with a gap on both sides; no line passes through them, so they are drawn as points. */
function isolatedPoints(plot: uPlot, series: number): number[] {
  const values = plot.data[series] ?? []
  const has = (at: number) => values[at] !== null && values[at] !== undefined
  return Array.from(values, (_, at) => at).filter((at) => has(at) && !has(at - 1) && !has(at + 1))
}

const { linear, stepped, bars } = uPlot.paths
const paths: Record<MetricPanel['kind'], uPlot.Series.PathBuilder | undefined> = {
  line: linear?.(),
  area: linear?.(),
  stat: stepped?.({ align: 1 }),
  bar: bars?.({ size: [0.7, 24] }),
}

/** With more filled areas than this, their overlapping colours are indistinguishable. */
const mostAreas = 2

function seriesOf(line: PlotLine, at: number, drawn: () => PlotState): uPlot.Series {
  const { kind, lines } = drawn()
  const isLimit = line.hue === 0
  const colour = (of: 'lines' | 'areas') => () => drawn().palette[of][drawn().lines[at]?.hue ?? 0] ?? ''
  const isArea = kind === 'area' && lines.filter((each) => each.hue > 0).length <= mostAreas
  const isFilled = !isLimit && (isArea || kind === 'bar')
  return {
    stroke: colour('lines'),
    fill: isFilled ? colour('areas') : undefined,
    width: isLimit ? 1 : 1.6,
    dash: line.dash,
    paths: isLimit ? paths.line : paths[kind],
    points: { show: false, filter: kind === 'bar' ? () => null : isolatedPoints, size: 4, fill: colour('lines') },
  }
}

/** "14:20", or the day for longer ranges. */
function timeLabels(splits: number[], [from, to]: [number, number], step: number): string[] {
  return splits.map((seconds) => {
    const text = timeText(seconds, Date.now())
    if (to - from <= day) return text.slice(-5)
    return step >= day ? text.replace(/ ?\d\d:\d\d$/, '') || 'today' : text
  })
}

/** A dotted line at each mark, with a diamond below for an operation or a triangle for a health change. */
function drawMarks(plot: uPlot, { marks, ends, palette }: PlotState): void {
  const { ctx, bbox } = plot
  const pixel = window.devicePixelRatio || 1
  const size = markSize * pixel
  const bottom = bbox.top + bbox.height
  ctx.save()
  ctx.lineWidth = pixel
  for (const mark of marks) {
    if (mark.time < ends[0] || mark.time > ends[1]) continue
    const x = Math.round(plot.valToPos(mark.time, 'x', true))
    ctx.strokeStyle = ctx.fillStyle = palette.marks[mark.severity]
    ctx.setLineDash([2 * pixel, 3 * pixel])
    ctx.beginPath()
    ctx.moveTo(x, bbox.top)
    ctx.lineTo(x, bottom)
    ctx.stroke()
    ctx.beginPath()
    ctx.moveTo(x, bottom - size)
    ctx.lineTo(x + size, mark.kind === 'operation' ? bottom : bottom + size)
    if (mark.kind === 'operation') ctx.lineTo(x, bottom + size)
    ctx.lineTo(x - size, mark.kind === 'operation' ? bottom : bottom + size)
    ctx.fill()
  }
  ctx.restore()
}

function axesOf(drawn: () => PlotState): uPlot.Axis[] {
  const shared = { stroke: () => drawn().palette.text, font: drawn().palette.font, ticks: { show: false } }
  return [
    {
      ...shared,
      size: 24,
      gap: 6,
      space: (_, __, ___, ____, width) => Math.max(width / 4, 80),
      grid: { show: false },
      values: (_, splits, __, ___, step) => timeLabels(splits, drawn().ends, step),
    },
    {
      ...shared,
      size: axisWidth,
      gap: 6,
      grid: { stroke: () => drawn().palette.grid, width: 1 },
      splits: () => {
        const { from, to } = drawn().scale
        return [from, (from + to) / 2, to]
      },
      values: (_, splits) => splits.map((value) => axisLabel(value, drawn().unit)),
    },
  ]
}

export function plotOptions(
  drawn: () => PlotState,
  size: { width: number; height: number },
  acts: PlotHandlers,
): uPlot.Options {
  return {
    ...size,
    padding: [8, 14, 0, 0],
    legend: { show: false },
    cursor: { y: false, points: { size: 6 }, drag: { x: true, y: false, setScale: false, dist: 6 } },
    scales: {
      x: { time: true, range: () => drawn().ends },
      y: { range: () => [drawn().scale.from, drawn().scale.to] },
    },
    axes: axesOf(drawn),
    series: [{}, ...drawn().lines.map((line, at) => seriesOf(line, at, drawn))],
    hooks: {
      draw: [(plot) => drawMarks(plot, drawn())],
      setCursor: [(plot) => acts.onCursor(plot.cursor.idx ?? null)],
      setSelect: [
        (plot) => {
          const { left, width } = plot.select
          if (width === 0) return
          plot.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false)
          acts.onPart(plot.posToVal(left, 'x'), plot.posToVal(left + width, 'x'))
        },
      ],
    },
  }
}
