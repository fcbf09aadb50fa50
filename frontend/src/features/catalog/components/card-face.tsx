/** What a card shows: logo, name, one line and at most three badges. */
import '../cards.css'
import type { ReactElement } from 'react'
import type { PackageCard } from '../../../api/types'
import { Tile } from '../../../components/tile'

export type HeadingLevel = 'h2' | 'h3'

interface Props {
  item: Pick<PackageCard, 'title' | 'summary' | 'icon_url'>
  heading: HeadingLevel
  /** Who provides it, unless it is bundled. */
  byline: string | null
  /** The most important first. */
  badges: ReactElement[]
}

const MOST_BADGES = 3

export function CardFace({ item, heading: Heading, byline, badges }: Props): ReactElement {
  return (
    <>
      <Tile iconUrl={item.icon_url} size="lg" />
      <div>
        <div className="name">
          <Heading title={item.title}>{item.title}</Heading>
          {byline && <small title={byline}>{byline}</small>}
        </div>
        <p title={item.summary}>{item.summary}</p>
        <div className="tags">{badges.slice(0, MOST_BADGES)}</div>
      </div>
    </>
  )
}
