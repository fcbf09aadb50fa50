/** Restores focus to the previously focused element when a dialog closes or unmounts. */
import { useEffect, useRef } from 'react'

let chosenFrom: HTMLElement | null = null

/** The button of the menu that this item is in. */
function menuButton(item: Element): HTMLElement | null {
  return document.getElementById(item.closest('[role="menu"]')?.getAttribute('aria-labelledby') ?? '')
}

/** Remembers the menu button of a selected item: the item is unmounted by the time its dialog closes. */
export function rememberMenu(item: Element): void {
  chosenFrom = menuButton(item)
}

/** The element to restore focus to; a menu that has just closed leaves nothing focused. */
function opener(): HTMLElement | null {
  const focused = document.activeElement
  const menu = chosenFrom
  chosenFrom = null
  if (!(focused instanceof HTMLElement) || focused === document.body) return menu
  return menuButton(focused) ?? focused
}

export function useRestoreFocus(opened: boolean): void {
  const before = useRef<HTMLElement | null>(null)
  const wasOpened = useRef(false)
  if (opened && !wasOpened.current) before.current = opener()
  wasOpened.current = opened
  useEffect(() => {
    if (!opened) return
    return () => {
      const to = before.current
      const last = document.activeElement
      // Deferred, so that a newly opened page can focus its heading first.
      setTimeout(() => {
        const now = document.activeElement
        if (to?.isConnected && (now === last || now === document.body)) to.focus()
      }, 0)
    }
  }, [opened])
}
