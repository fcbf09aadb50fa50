/** The link to a place in the side bar or the bottom bar. */
import { Link, useLocation } from '@tanstack/react-router'
import type { ReactElement, ReactNode } from 'react'
import { Icon } from '../components/icon'
import type { Place } from './places'

/** `children` follow the label, such as a count. */
export function PlaceLink({ place, children }: { place: Place; children?: ReactNode }): ReactElement {
  const isOwned = useLocation({ select: ({ pathname }) => place.owns?.test(pathname) })
  return (
    <Link
      {...place.link}
      className="nav"
      title={place.label}
      activeOptions={{ exact: place.isFirst, includeSearch: false }}
      aria-current={isOwned ? 'page' : undefined}
    >
      <Icon name={place.icon} />
      <span className="lbl">{place.label}</span>
      {children}
    </Link>
  )
}
