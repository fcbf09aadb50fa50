/** The card of a package, or of all packages with the same name: its name, one line, and only what sets it apart. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { PackageCard } from '../../../api/types'
import { Badges } from '../../../components/badges'
import { Promises } from '../../../components/promises'
import { Tile } from '../../../components/tile'
import { VerifiedOn } from '../../../components/verified-on'
import type { Destination } from '../../../lib/destination'
import { referenceOf } from '../../../lib/packages'
import { catalogTexts } from '../rules/texts'

interface CardProps {
  org: string
  item: PackageCard
  destination: Destination
  heading: 'h2' | 'h3'
}

export function Card({ org, item, destination, heading: Heading }: CardProps): ReactElement {
  const publishers = item.publishers ?? 1
  const isGroup = publishers > 1
  // Among the publishers of one name, the curated package has to say whose it is too.
  const isUsual = item.badges.includes('curated') && item.publishers !== null
  const facts = (
    <>
      <Tile name={item.name} title={item.title} iconUrl={item.icon_url} category={item.category} />
      <div>
        <div className="offer-head">
          <Heading>{item.title}</Heading>
          {isGroup && <small>{publishers} providers</small>}
          {!isGroup && !isUsual && <small>{item.provider.name}</small>}
          {item.kind === 'stack' && <small>{catalogTexts.members(item.members.length)}</small>}
          <Badges of={item.badges.filter((badge) => !isUsual || badge === 'deprecated')} />
          {item.successor && <small>{catalogTexts.successor(item.successor)}</small>}
          {!isGroup && <VerifiedOn org={org} item={item} cluster={destination.cluster} />}
        </div>
        <p title={item.summary}>{item.summary}</p>
        {!isGroup && item.conformance && <Promises of={item.conformance} />}
      </div>
    </>
  )
  return isGroup ? (
    <Link className="card offer" to="/o/$org/catalogue" params={{ org }} search={{ name: item.name, ...destination }}>
      {facts}
    </Link>
  ) : (
    <Link
      className="card offer"
      to="/o/$org/catalogue/$package"
      params={{ org, package: referenceOf(item) }}
      search={destination}
    >
      {facts}
    </Link>
  )
}
