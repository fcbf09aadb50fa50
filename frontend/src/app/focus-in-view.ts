/** The bars that stay in place never hide what has the focus. */
import { useEffect } from 'react'

const bars = '.top, .paybar, .bottom'
/** So much is left between a bar and the ring around what has the focus. */
const gap = 8

interface Edges {
  top: number
  bottom: number
}

/**
 * How far the page has to scroll so that no bar covers `element`; the upper edge counts when it is higher than what is
 * free.
 */
export function obscuredOffset(element: Edges, above: number, below: number): number {
  if (element.top < above + gap) return element.top - above - gap
  if (element.bottom > below - gap) return Math.min(element.bottom - below + gap, element.top - above - gap)
  return 0
}

/**
 * Scrolls what gets the focus out from under the bar at the top, the one with the main button, and the one of a phone.
 */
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
