/** The featured row of the catalogue, Home and the public catalogue. Only bundled packages are featured. */
import './featured.css'
import { useQuery } from '@tanstack/react-query'
import { Link, type LinkProps } from '@tanstack/react-router'
import { type ReactNode, useId } from 'react'
import type { PackageCard } from '../api/types'
import { curatedPackagesQuery } from '../lib/curated-packages'
import type { Destination } from '../lib/destination'
import { PORTAL } from '../lib/packages'
import { Skeleton } from './states'
import { Tile } from './tile'

export const featuredNames = ['kafka', 'spark', 'cassandra', 'model-server', 'postgresql', 'webapp', 'data-stack']

interface RowProps {
  /** Bundled packages, of which the featured ones are shown; undefined while they load. */
  bundled: Pick<PackageCard, 'name' | 'title' | 'summary' | 'icon_url'>[] | undefined
  linkTo: (name: string) => LinkProps
  title?: string
  /** Shown at the end of the heading's line. */
  children?: ReactNode
}

export function FeaturedRow({ bundled, linkTo, title = 'Featured', children }: RowProps): ReactNode {
  const id = useId()
  const items = bundled && featuredNames.flatMap((name) => bundled.find((each) => each.name === name) ?? [])
  if (items?.length === 0) return null
  return (
    <section className="featured" aria-labelledby={id} aria-busy={!items}>
      <div className="sec-head">
        <h2 id={id}>{title}</h2>
        {children}
      </div>
      <ul>
        {items?.map((item) => (
          <li key={item.name}>
            <Link className="card" title={item.summary} {...linkTo(item.name)}>
              <Tile iconUrl={item.icon_url} size="lg" />
              <b>{item.title}</b>
              <small>{item.summary}</small>
            </Link>
          </li>
        )) ??
          featuredNames.map((name) => (
            <li key={name} className="card">
              <Skeleton width="3.5rem" height="3.5rem" />
            </li>
          ))}
      </ul>
    </section>
  )
}

/** The row in an organization. It is a shortcut, so it is left out if it cannot be loaded. */
export function Featured({
  org,
  destination,
  ...heading
}: { org: string; destination?: Destination } & Pick<RowProps, 'title' | 'children'>): ReactNode {
  const { data, isError } = useQuery(curatedPackagesQuery)
  return (
    <FeaturedRow
      bundled={data?.results.filter((each) => each.provider.slug === PORTAL) ?? (isError ? [] : undefined)}
      linkTo={(name) => ({ to: '/o/$org/catalogue/$package', params: { org, package: name }, search: destination })}
      {...heading}
    />
  )
}
