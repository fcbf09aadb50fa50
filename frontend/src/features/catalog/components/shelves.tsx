/** The cards: by purpose while nothing is asked for, else in one list. */
import type { ReactElement } from 'react'
import type { PackageCard } from '../../../api/types'
import { destinationOf } from '../../../lib/destination'
import { referenceOf } from '../../../lib/packages'
import type { CatalogueSearch } from '../rules/search'
import { shelvesOf } from '../rules/shelves'
import { Card } from './card'

export function Shelves(props: { org: string; search: CatalogueSearch; cards: PackageCard[] }): ReactElement {
  const { org, search, cards } = props
  const shelf = (some: PackageCard[], heading: 'h2' | 'h3') => (
    <div className="offers">
      {some.map((item) => (
        <Card key={referenceOf(item)} org={org} item={item} destination={destinationOf(search)} heading={heading} />
      ))}
    </div>
  )
  if (search.q || search.name || search.category || search.sort) return shelf(cards, 'h2')
  return (
    <>
      {shelvesOf(cards).map(([title, some]) => (
        <section key={title} aria-label={title}>
          <h2 className="block-head">{title}</h2>
          {shelf(some, 'h3')}
        </section>
      ))}
    </>
  )
}
