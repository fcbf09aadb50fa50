/** The cursor shared by all plots of a page: a position on their common time axis. */
import { useState, useSyncExternalStore } from 'react'

export class SharedCursor {
  at: number | null = null
  private readonly listeners = new Set<() => void>()

  /** Moves the cursor; null hides it. */
  move(at: number | null): void {
    if (at === this.at) return
    this.at = at
    for (const listener of this.listeners) listener()
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  }
}

export function useSharedCursor(): SharedCursor {
  return useState(() => new SharedCursor())[0]
}

/** The cursor position; the calling component re-renders when it moves. */
export function useCursorAt(cursor: SharedCursor): number | null {
  return useSyncExternalStore(cursor.subscribe, () => cursor.at)
}
