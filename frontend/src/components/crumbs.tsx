/** Breadcrumbs in the top bar; each page sets its own. */
import { Link, type LinkProps } from '@tanstack/react-router'
import { Fragment, type ReactElement, useLayoutEffect, useSyncExternalStore } from 'react'
import { Icon } from './icon'

export interface Crumb {
  label: string
  /** The link target; the last crumb, the current page, has none. */
  link?: Pick<LinkProps, 'to' | 'params' | 'search'>
}

let shown: Crumb[] = []
const listeners = new Set<() => void>()
const subscribe = (listener: () => void) => {
  listeners.add(listener)
  return () => {
    listeners.delete(listener)
  }
}

/** Shows this page's breadcrumbs in the top bar. */
export function useShowCrumbs(crumbs: Crumb[]): void {
  const key = JSON.stringify(crumbs)
  useLayoutEffect(() => {
    shown = JSON.parse(key) as Crumb[]
    for (const listener of listeners) listener()
  }, [key])
}

export function Crumbs(): ReactElement {
  const crumbs = useSyncExternalStore(subscribe, () => shown)
  return (
    <div className="crumbs">
      {crumbs.map((crumb, i) => (
        <Fragment key={crumb.label + i}>
          {i > 0 && <Icon name="right" />}
          {crumb.link ? <Link {...crumb.link}>{crumb.label}</Link> : <span aria-current="page">{crumb.label}</span>}
        </Fragment>
      ))}
    </div>
  )
}
