/** The card of a package, or of all packages with the same name. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { PackageCard } from '../../../api/types'
import { Badges } from '../../../components/badges'
import { Tile } from '../../../components/tile'
import { count } from '../../../lib/format'
import { referenceOf } from '../../../lib/packages'
import { catalogTexts } from '../rules/texts'

export function Card({
  org,
  item,
  cluster,
  below = 2,
}: {
  org: string
  item: PackageCard
  cluster: string | undefined
  below?: 2 | 3
}): ReactElement {
  const publishers = item.publishers ?? 1
  return publishers > 1 ? (
    <Link className="card pkg" to="/o/$org/catalogue" params={{ org }} search={{ name: item.name, cluster }}>
      <Facts item={item} below={below} from={`${publishers} publishers`} />
    </Link>
  ) : (
    <Link
      className="card pkg"
      to="/o/$org/catalogue/$package"
      params={{ org, package: referenceOf(item) }}
      search={{ cluster }}
    >
      <Facts
        item={item}
        below={below}
        from={`${item.kind === 'stack' ? 'Stack' : item.version} · ${item.provider.name}`}
      />
    </Link>
  )
}

function Facts({ item, below, from }: { item: PackageCard; below: 2 | 3; from: string }): ReactElement {
  const Heading = below === 3 ? 'h3' : 'h2'
  return (
    <>
      <div className="who">
        <Tile name={item.name} title={item.title} iconUrl={item.icon_url} category={item.category} />
        <span className="t">
          <Heading>{item.title}</Heading>
          <small>{from}</small>
        </span>
      </div>
      <p>{item.summary}</p>
      <footer>
        <Badges of={item.badges} />
        {item.successor && <span>{catalogTexts.successor(item.successor)}</span>}
        {item.kind === 'stack' && (
          <span className="tiles">
            <b>{catalogTexts.members(item.members.length)}</b>
            {item.members.map((each) => (
              <Tile key={each.name} name={each.package} title={each.title} iconUrl={each.icon_url} size="sm" />
            ))}
          </span>
        )}
        {item.plans.length > 0 && <span>{count(item.plans.length, 'plan')}</span>}
        {item.license && <span>{item.license}</span>}
        {item.installs > 0 && <span>{count(item.installs, 'install')}</span>}
      </footer>
    </>
  )
}
