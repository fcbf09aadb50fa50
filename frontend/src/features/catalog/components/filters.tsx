/** Category and badge filters for the catalogue, each with its result count. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { PackageList } from '../../../api/types'
import { type CatalogueSearch, withBadge } from '../rules/search'

interface Props {
  org: string
  search: CatalogueSearch
  list: PackageList
}

export function Filters({ org, search, list }: Props): ReactElement {
  const all = list.facets.categories.reduce((sum, each) => sum + each.count, 0)
  return (
    <aside className="filters" aria-label="Filters">
      <nav aria-label="Category">
        <h2>Category</h2>
        <Link
          to="/o/$org/catalogue"
          params={{ org }}
          search={{ ...search, category: undefined }}
          aria-current={search.category ? undefined : 'true'}
        >
          All packages <span className="n">{all}</span>
        </Link>
        {list.facets.categories.map((each) => (
          <Link
            key={each.name}
            to="/o/$org/catalogue"
            params={{ org }}
            search={{ ...search, category: each.name }}
            aria-current={search.category === each.name ? 'true' : undefined}
          >
            {each.title} <span className="n">{each.count}</span>
          </Link>
        ))}
      </nav>
      {badgesOf(search, list).length > 0 && (
        <nav aria-label="Badges">
          <h2>Badges</h2>
          {badgesOf(search, list).map((each) => (
            <Link
              key={each.name}
              to="/o/$org/catalogue"
              params={{ org }}
              search={withBadge(search, each.name)}
              aria-current={search.badge?.includes(each.name) ? 'true' : undefined}
            >
              {each.title} <span className="n">{each.count}</span>
            </Link>
          ))}
        </nav>
      )}
    </aside>
  )
}

/** The filters as chips, for narrow screens. */
export function FilterChips({ org, search, list }: Props): ReactElement {
  return (
    <>
      {list.facets.categories.map((each) => (
        <Link
          key={each.name}
          className="chip only-s"
          to="/o/$org/catalogue"
          params={{ org }}
          search={{ ...search, category: search.category === each.name ? undefined : each.name }}
          aria-current={search.category === each.name ? 'true' : undefined}
        >
          {each.title}
        </Link>
      ))}
      {badgesOf(search, list).map((each) => (
        <Link
          key={each.name}
          className="chip only-s"
          to="/o/$org/catalogue"
          params={{ org }}
          search={withBadge(search, each.name)}
          aria-current={search.badge?.includes(each.name) ? 'true' : undefined}
        >
          {each.title}
        </Link>
      ))}
    </>
  )
}

/** The badges that narrow the list, plus the selected ones so that they can be deselected. */
function badgesOf(search: CatalogueSearch, list: PackageList): PackageList['facets']['badges'] {
  const shown = list.facets.categories
    .filter(({ name }) => !search.category || name === search.category)
    .reduce((sum, each) => sum + each.count, 0)
  const known = list.facets.badges.filter(({ name, count }) => count < shown || search.badge?.includes(name))
  const gone = (search.badge ?? []).filter((name) => !known.some((each) => each.name === name))
  return [...known, ...gone.map((name) => ({ name, title: name, count: 0 }))]
}
