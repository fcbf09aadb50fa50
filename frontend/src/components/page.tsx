/** The page header, the document title, and focus on `h1` after navigation. */
import { type ReactElement, type ReactNode, type RefObject, useEffect, useRef } from 'react'
import { type Crumb, useShowCrumbs } from './crumbs'

/** Sets "<title> · Anywhere". */
export function useTitle(title: string): void {
  useEffect(() => {
    document.title = `${title} · Anywhere`
  }, [title])
}

/** Only the h1: sets the document title and the last breadcrumb, and takes focus after navigation. */
export function PageHeading({
  title,
  tab,
  crumbs = [],
}: {
  title: ReactNode
  tab?: string
  crumbs?: Crumb[]
}): ReactElement {
  const heading = useRef<HTMLHeadingElement>(null)
  const name = tab ?? (typeof title === 'string' ? title : '')
  useTitle(name)
  useShowCrumbs([...crumbs, { label: name }])
  useEffect(() => {
    heading.current?.focus({ preventScroll: true })
  }, [])
  return (
    <h1 ref={heading} tabIndex={-1}>
      {title}
    </h1>
  )
}

/**
 * `title` is the h1, with `state` beside it; `tab` is the document title if it differs; `crumbs` are the parent pages.
 */
export function PageHead({
  title,
  tab,
  crumbs,
  lead,
  tile,
  acts,
  state,
  children,
}: {
  title: ReactNode
  state?: ReactNode
  tab?: string
  crumbs?: Crumb[]
  lead?: ReactNode
  tile?: ReactNode
  acts?: ReactNode
  children?: ReactNode
}): ReactElement {
  return (
    <div className="head">
      {tile}
      <div className="txt">
        <div className="title">
          <PageHeading title={title} tab={tab} crumbs={crumbs} />
          {state}
        </div>
        {lead && <p className="dim">{lead}</p>}
        {children}
      </div>
      {acts && <div className="acts">{acts}</div>}
    </div>
  )
}

/** The ref of a row of links that scrolls sideways. */
export function useCurrentInView(): RefObject<HTMLElement | null> {
  const bar = useRef<HTMLElement>(null)
  const centred = useRef('')
  // Centres the active tab when it or its place changes, and otherwise leaves the scrolling to the user.
  useEffect(() => {
    const active = bar.current?.querySelector<HTMLElement>('[aria-current="page"]')
    const place = `${active?.textContent} ${active?.offsetLeft}`
    if (!bar.current || !active || place === centred.current) return
    centred.current = place
    bar.current.scrollLeft = active.offsetLeft - (bar.current.clientWidth - active.offsetWidth) / 2
  })
  return bar
}

/**
 * Tabs are links, so the active one is in the URL. Pass router Links with `activeProps={{ 'aria-current': 'page' }}`.
 */
export function Tabs({ label, children }: { label: string; children: ReactNode }): ReactElement {
  return (
    <nav ref={useCurrentInView()} className="tabs" aria-label={label}>
      {children}
    </nav>
  )
}

/** The heading of a part of a page that has several cards, such as a section of settings. */
export function SectionHead({ title, lead, acts }: { title: string; lead: string; acts?: ReactNode }): ReactElement {
  return (
    <div className="head">
      <div className="txt">
        <h2>{title}</h2>
        <p className="dim">{lead}</p>
      </div>
      {acts && <div className="acts">{acts}</div>}
    </div>
  )
}
