/** Keeps sticky bars from covering the focused element. */
import { useEffect } from 'react'

const bars = '.top, .paybar, .bottom'
/** The gap between a bar and the focus ring. */
const gap = 8

interface Edges {
  top: number
  bottom: number
}

/** The scroll distance that uncovers `element`; if it is taller than the free area, its top edge wins. */
export function obscuredOffset(element: Edges, above: number, below: number): number {
  if (element.top < above + gap) return element.top - above - gap
  if (element.bottom > below - gap) return Math.min(element.bottom - below + gap, element.top - above - gap)
  return 0
}

/** Scrolls the focused element out from under the top bar, the action bar and the mobile navigation bar. */
export function useFocusInView(): void {
  useEffect(() => {
    const onFocus = ({ target }: FocusEvent) => {
      if (
        !(target instanceof HTMLElement) ||
        !target.closest('main') ||
        target.closest(bars) ||
        !target.matches(':focus-visible')
      )
        return
      requestAnimationFrame(() => {
        let above = 0
        let below = window.innerHeight
        for (const bar of document.querySelectorAll(bars)) {
          const { top, bottom, height } = bar.getBoundingClientRect()
          if (height === 0) continue
          if (top <= 0) above = Math.max(above, bottom)
          else if (bottom > window.innerHeight / 2) below = Math.min(below, top)
        }
        const by = obscuredOffset(target.getBoundingClientRect(), above, below)
        if (by !== 0) window.scrollBy({ top: by })
      })
    }
    document.addEventListener('focusin', onFocus)
    return () => document.removeEventListener('focusin', onFocus)
  }, [])
}
