/** The catalogue: search as you type, categories, sorting; featured packages first. */
import { useDebouncedValue } from '@mantine/hooks'
import { useInfiniteQuery } from '@tanstack/react-query'
import { Link, useNavigate, useRouter, useSearch } from '@tanstack/react-router'
import { type ReactElement, useEffect, useEffectEvent, useRef, useState } from 'react'
import { Button, ButtonLink } from '../../components/button'
import { Featured } from '../../components/featured'
import { Icon } from '../../components/icon'
import { PageHead } from '../../components/page'
import { Empty, QueryView, Skeleton } from '../../components/states'
import { destinationOf } from '../../lib/destination'
import { count } from '../../lib/format'
import { referenceOf } from '../../lib/packages'
import { useOrg } from '../../lib/session'
import { packagesQuery } from './api/packages'
import { Card } from './components/card'
import { DestinationNote } from './components/destination-note'
import { FilterChips, Filters } from './components/filters'
import { Shelves } from './components/shelves'
import type { CatalogueSearch } from './rules/search'
import { pageSize } from './rules/shelves'
import { catalogTexts } from './rules/texts'

const from = '/app/o/$org/catalogue'
const orders: { sort: CatalogueSearch['sort']; label: string }[] = [
  { sort: undefined, label: 'Best match' },
  { sort: 'newest', label: 'Newest version' },
  { sort: 'name', label: 'A to Z' },
]

function Nothing({ org, search, meant }: { org: string; search: CatalogueSearch; meant: string | null }): ReactElement {
  const what = search.q ? (
    <>
      No package matches <em>{search.q}</em>.
    </>
  ) : (
    'No packages yet.'
  )
  return (
    <div className="card">
      <Empty
        title="Nothing found"
        action={
          <>
            {meant && (
              <Link
                className="btn"
                to="/o/$org/catalogue"
                params={{ org }}
                search={{ q: meant, ...destinationOf(search) }}
              >
                Search for {meant}
              </Link>
            )}
            <Link className="btn" to="/o/$org/catalogue" params={{ org }} search={destinationOf(search)}>
              Clear filters
            </Link>
          </>
        }
      >
        {what}
      </Empty>
    </div>
  )
}

function CatalogueSkeleton(): ReactElement {
  return (
    <div className="split left">
      <div className="filters stack">
        {[1, 2, 3, 4].map((n) => (
          <Skeleton key={n} />
        ))}
      </div>
      <div className="package-cards">
        {[1, 2, 3, 4, 5, 6].map((n) => (
          <div key={n} className="card package-card">
            <Skeleton width="3.5rem" height="3.5rem" />
            <Skeleton />
          </div>
        ))}
      </div>
    </div>
  )
}

export function CataloguePage(): ReactElement {
  const org = useOrg()
  const search = useSearch({ from })
  const navigate = useNavigate()
  const { history } = useRouter()
  const [text, setText] = useState(search.q ?? '')
  const [q] = useDebouncedValue(text.trim(), 150)
  const packages = useInfiniteQuery(packagesQuery(search))

  const destination = destinationOf(search)
  const isBrowsing = !(search.q || search.name || search.category || search.sort)

  const { current: path } = useRef(history.location.pathname)
  const searchFor = useEffectEvent((typed: string) => {
    if (history.location.pathname !== path) return // a package was clicked meanwhile, and its page is loading
    if (typed !== (search.q ?? ''))
      void navigate({
        to: '/o/$org/catalogue',
        params: { org },
        search: { ...search, q: typed || undefined },
        replace: true,
      })
  })
  useEffect(() => searchFor(q), [q])
  useEffect(() => {
    setText((now) => (now.trim() === (search.q ?? '') ? now : (search.q ?? '')))
  }, [search.q])

  return (
    <>
      <PageHead
        title={search.name ? `Providers of ${search.name}` : 'Catalogue'}
        lead={
          search.name
            ? 'Packages with the same name. Your organizations’ and curated packages come first.'
            : 'Managed open-source services for your Kubernetes clusters.'
        }
        crumbs={
          search.name
            ? [
                {
                  label: 'Catalogue',
                  link: { to: '/o/$org/catalogue', params: { org }, search: destinationOf(search) },
                },
              ]
            : undefined
        }
        acts={
          <ButtonLink to="/o/$org/settings/repositories" params={{ org }}>
            Repositories
          </ButtonLink>
        }
      />
      <DestinationNote org={org} search={search} />
      <label className="search">
        <Icon name="search" />
        <span className="vh">Search the catalogue</span>
        <input
          type="search"
          placeholder="PostgreSQL, message queue, cache…"
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
        <span className="kbd" aria-hidden="true">
          /
        </span>
      </label>
      <QueryView query={packages} what="the catalogue" skeleton={<CatalogueSkeleton />}>
        {(list) => (
          <div className="split left">
            <Filters org={org} search={search} list={list} />
            <div className="stack" style={{ '--gap': 'var(--aw-5)' }} aria-busy={packages.isFetching}>
              <nav className="chips line" aria-label="Sort and filter">
                {orders.map(({ sort, label }) => (
                  <Link
                    key={sort || search.q ? label : 'Recommended'}
                    className="chip"
                    to="/o/$org/catalogue"
                    params={{ org }}
                    search={{ ...search, sort }}
                    aria-current={search.sort === sort ? 'true' : undefined}
                  >
                    {sort || search.q ? label : 'Recommended'}
                  </Link>
                ))}
                <FilterChips org={org} search={search} list={list} />
              </nav>
              <p className="vh" role="status">
                {count(list.results.length, 'package')} shown
              </p>
              {list.results.length === 0 && <Nothing org={org} search={search} meant={list.did_you_mean} />}
              {list.results.length > 0 && list.did_you_mean && (
                <p className="dim">
                  Showing results for <em>{list.did_you_mean}</em>, the closest match to <em>{search.q}</em>.
                </p>
              )}
              {isBrowsing && !search.badge && !search.bind && <Featured org={org} destination={destination} />}
              <Shelves
                cards={list.results}
                categories={isBrowsing ? list.facets.categories : null}
                firstPage={pageSize}
              >
                {(item, heading) => (
                  <Card key={referenceOf(item)} org={org} item={item} destination={destination} heading={heading} />
                )}
              </Shelves>
              {packages.hasNextPage && (
                <div>
                  <Button busy={packages.isFetchingNextPage} onClick={() => void packages.fetchNextPage()}>
                    Show more
                  </Button>
                </div>
              )}
              {list.results.length > 0 && <p className="tiny faint">{catalogTexts.trademarks}</p>}
            </div>
          </div>
        )}
      </QueryView>
    </>
  )
}
