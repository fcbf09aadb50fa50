/** The page's colours resolved for a canvas, which cannot use CSS variables. */
import { useEffect, useState } from 'react'
import type { MetricMark } from '../../../api/types'

export interface Palette {
  /** Indexed by line hue; 0 is for requests and limits. */
  lines: string[]
  areas: string[]
  grid: string
  text: string
  font: string
  marks: Record<MetricMark['severity'], string>
}

const hues = ['var(--aw-ink-3)', ...[1, 2, 3, 4].map((n) => `var(--aw-series-${n})`)]

function readPalette(): Palette {
  const probe = document.createElement('i')
  document.body.append(probe)
  const style = getComputedStyle(probe)
  const read = (colour: string) => {
    probe.style.color = colour
    return style.color
  }
  const palette = {
    lines: hues.map(read),
    areas: hues.map((hue) => read(`color-mix(in srgb, ${hue} 12%, transparent)`)),
    grid: read('var(--aw-chart-grid)'),
    text: read('var(--aw-chart-text)'),
    font: `11px ${style.fontFamily}`,
    marks: {
      info: read('var(--aw-ink-3)'),
      warning: read('var(--aw-degraded)'),
      critical: read('var(--aw-failed)'),
    },
  }
  probe.remove()
  return palette
}

/** The colours of the current scheme. */
export function usePalette(): Palette {
  const [palette, setPalette] = useState(readPalette)
  useEffect(() => {
    const observer = new MutationObserver(() => setPalette(readPalette()))
    observer.observe(document.documentElement, { attributeFilter: ['data-mantine-color-scheme'] })
    return () => observer.disconnect()
  }, [])
  return palette
}
