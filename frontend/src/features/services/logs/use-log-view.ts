/** The URL parameters of a page of logs, and how they change. */
import { useNavigate, useSearch } from '@tanstack/react-router'
import { useCallback, useEffect, useRef, useState } from 'react'
import type { LogContainer } from '../../../api/types'
import type { LogView } from './rules/view'

/** The filters are kept in the address, so that a link shows the same. */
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

/** This page, beginning at the line written at a time. */
export function linkTo(time: string): string {
  const url = new URL(window.location.href)
  url.searchParams.set('at', time)
  return url.href
}

/** Chooses the container that fails, once, unless the URL specifies what to show; gives its pod and name. */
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
