/** The card of a package, or of all packages with the same name. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { PackageCard } from '../../../api/types'
import { Badges } from '../../../components/badges'
import { useVerifications, VerifiedOn } from '../../../components/verified-on'
import type { Destination } from '../../../lib/destination'
import { referenceOf } from '../../../lib/packages'
import { catalogTexts } from '../rules/texts'
import { CardFace, type HeadingLevel } from './card-face'

interface CardProps {
  org: string
  item: PackageCard
  destination: Destination
  heading: HeadingLevel
}

/** More do not fit in one row; the package's page has all of them. */
const MOST_PROMISES = 2

const tag = (text: string): ReactElement => (
  <span key={text} className="tag">
    {text}
  </span>
)

export function Card({ org, item, destination, heading }: CardProps): ReactElement {
  const publishers = item.publishers ?? 1
  const isGroup = publishers > 1
  // Among the publishers of one name, the curated package has to say whose it is too.
  const isUsual = item.badges.includes('curated') && item.publishers !== null
  const place = { org, item, cluster: destination.cluster }
  const isVerified = useVerifications(place).length > 0 && !isGroup
  const badge = (name: PackageCard['badges'][number]) => <Badges key={name} of={[name]} />
  const promises = isGroup ? [] : (item.conformance?.promises.slice(0, MOST_PROMISES) ?? [])
  const badges = [
    ...item.badges.filter((name) => name === 'deprecated').map(badge),
    ...(item.successor ? [tag(catalogTexts.successor(item.successor))] : []),
    ...(isVerified ? [<VerifiedOn key="on" {...place} />] : []),
    ...item.badges.filter((name) => name !== 'deprecated' && !isUsual).map(badge),
    ...(item.kind === 'stack' ? [tag(catalogTexts.members(item.members.length))] : []),
    ...promises.map(tag),
  ]
  const byline = isGroup ? `${publishers} providers` : isUsual ? null : item.provider.name
  const face = <CardFace item={item} heading={heading} byline={byline} badges={badges} />
  return isGroup ? (
    <Link
      className="card package-card"
      to="/o/$org/catalogue"
      params={{ org }}
      search={{ name: item.name, ...destination }}
    >
      {face}
    </Link>
  ) : (
    <Link
      className="card package-card"
      to="/o/$org/catalogue/$package"
      params={{ org, package: referenceOf(item) }}
      search={destination}
    >
      {face}
    </Link>
  )
}
