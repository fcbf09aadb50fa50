/** All panels of a service on one time axis; dragging in one selects a range. */
import '../metrics.css'
import { type ReactElement, useMemo } from 'react'
import type { MetricMark, Metrics } from '../../../../api/types'
import { useSharedCursor } from '../../../../lib/cursor'
import { selectedSpan, type TimeSpan } from '../../../../lib/time-span'
import { usePalette } from '../palette'
import { Panel } from './panel'

export function PanelGrid({
  metrics,
  view,
  choose,
  onOpen,
}: {
  metrics: Metrics
  view: TimeSpan
  choose: (view: TimeSpan) => void
  onOpen: (mark: MetricMark) => void
}): ReactElement {
  const palette = usePalette()
  const cursor = useSharedCursor()
  const { times, marks, from, to } = metrics
  const ends = useMemo<[number, number]>(() => [Date.parse(from) / 1000, Date.parse(to) / 1000], [from, to])
  const acts = {
    onPart: (begin: number, end: number) => {
      const part = selectedSpan(view, begin, end)
      if (part) choose(part)
    },
    onWhole: () => {
      if (view.from) choose({ range: view.range })
    },
    onOpen,
  }
  return (
    <div className="panels">
      {metrics.panels.map((panel) => (
        <Panel key={panel.id} panel={panel} common={{ times, ends, marks, palette, cursor, acts }} />
      ))}
    </div>
  )
}
