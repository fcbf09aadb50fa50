/** Keeps a list from re-sorting while it is hovered or focused. */
import { type FocusEvent, useRef, useState } from 'react'

/** The items of `wanted` in the last displayed order: new items are appended, removed ones dropped. */
export function keepOrder<T>(shown: string[], wanted: T[], keyOf: (item: T) => string): T[] {
  const byKey = new Map(wanted.map((item) => [keyOf(item), item]))
  const kept = shown.flatMap((key) => {
    const item = byKey.get(key)
    return item ? [item] : []
  })
  const known = new Set(shown)
  return [...kept, ...wanted.filter((item) => !known.has(keyOf(item)))]
}

export interface StableOrder<T> {
  items: T[]
  /** The number of items out of order; they move on request, or once the list loses hover and focus. */
  waiting: number
  show: () => void
  /** Props to spread on the list's container. */
  watch: {
    onPointerEnter: () => void
    onPointerLeave: () => void
    onFocus: () => void
    onBlur: (event: FocusEvent) => void
  }
}

export function useStableOrder<T>(wanted: T[], keyOf: (item: T) => string): StableOrder<T> {
  const [held, setHeld] = useState(false)
  const [, redraw] = useState(0)
  const shown = useRef<string[]>([])
  const items = held ? keepOrder(shown.current, wanted, keyOf) : wanted
  shown.current = items.map(keyOf)
  const waiting = held ? items.filter((item, i) => wanted[i] !== item).length : 0
  return {
    items,
    waiting,
    show: () => {
      shown.current = wanted.map(keyOf)
      redraw((n) => n + 1)
    },
    watch: {
      onPointerEnter: () => setHeld(true),
      onPointerLeave: () => setHeld(false),
      onFocus: () => setHeld(true),
      onBlur: (event) => {
        if (!event.currentTarget.contains(event.relatedTarget)) setHeld(false)
      },
    },
  }
}
