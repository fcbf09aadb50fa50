/** Hooks that read and update the log page's URL parameters. */
import { useNavigate, useSearch } from '@tanstack/react-router'
import { useCallback, useEffect, useRef, useState } from 'react'
import type { LogContainer } from '../../../api/types'
import type { LogView } from './rules/view'

/** The filters are stored in the URL, so that a link shows the same view. */
export function useLogView(): { view: LogView; choose: (change: LogView) => void } {
  const view = useSearch({ from: '/app/o/$org/services/$id/logs' })
  const navigate = useNavigate()
  const choose = useCallback(
    (change: LogView) => {
      void navigate({
        to: '.',
        search: (before: LogView) => ({ ...before, ...change }),
        replace: true,
        resetScroll: false,
      })
    },
    [navigate],
  )
  return { view, choose }
}

/** A link to this page, starting at the line with a timestamp. */
export function linkTo(time: string): string {
  const url = new URL(window.location.href)
  url.searchParams.set('at', time)
  return url.href
}

/** Selects the failing container once, unless the URL specifies what to show; returns it while selected. */
export function useFailingFirst(
  containers: LogContainer[] | null,
  view: LogView,
  choose: (change: LogView) => void,
): LogContainer | null {
  const [chosen, setChosen] = useState<LogContainer | null>(null)
  const isDone = useRef(Boolean(view.pod ?? view.container ?? view.at))
  useEffect(() => {
    const first = containers?.[0]
    if (isDone.current || !containers || !first) return
    isDone.current = true
    if (containers.length < 2 || !first.failing) return
    setChosen(first)
    choose({ pod: first.pod, container: first.container })
  }, [containers, choose])
  return chosen && view.pod === chosen.pod && view.container === chosen.container ? chosen : null
}
