/** The card of a package, or of all packages with the same name. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { PackageCard } from '../../../api/types'
import { Badges } from '../../../components/badges'
import { Tile } from '../../../components/tile'
import { VerifiedOn } from '../../../components/verified-on'
import { count } from '../../../lib/format'
import { referenceOf } from '../../../lib/packages'
import { packageVersionText, softwareName } from '../../../lib/software'
import { catalogTexts } from '../rules/texts'

export function Card({
  org,
  item,
  cluster,
}: {
  org: string
  item: PackageCard
  cluster: string | undefined
}): ReactElement {
  const publishers = item.publishers ?? 1
  return publishers > 1 ? (
    <Link className="card pkg" to="/o/$org/catalogue" params={{ org }} search={{ name: item.name, cluster }}>
      <Facts item={item} from={`${publishers} publishers`} />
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
        softwareVersion={item.kind === 'stack' ? '' : item.app_version}
        from={`${item.provider.name} · ${item.kind === 'stack' ? 'stack' : packageVersionText(item.version)}`}
        verified={<VerifiedOn org={org} item={item} cluster={cluster} />}
      />
    </Link>
  )
}

function Facts({
  item,
  softwareVersion,
  from,
  verified,
}: {
  item: PackageCard
  softwareVersion?: string
  from: string
  verified?: ReactElement
}): ReactElement {
  return (
    <>
      <div className="who">
        <Tile name={item.name} title={item.title} iconUrl={item.icon_url} category={item.category} />
        <span className="t">
          <h2>{softwareName(item.title, softwareVersion)}</h2>
          <small>{from}</small>
        </span>
      </div>
      <p title={item.summary}>{item.summary}</p>
      <footer>
        <Badges of={item.badges} />
        {verified}
        {item.successor && <span>{catalogTexts.successor(item.successor)}</span>}
        {item.kind === 'stack' && (
          <span className="tiles">
            <b>{catalogTexts.members(item.members.length)}</b>
            {item.members.map((each) => (
              <Tile key={each.name} name={each.package} title={each.title} iconUrl={each.icon_url} size="sm" />
            ))}
          </span>
        )}
        {item.kind === 'package' && item.license && <span>{item.license}</span>}
        {item.installs > 0 && <span>{count(item.installs, 'install')}</span>}
      </footer>
    </>
  )
}
