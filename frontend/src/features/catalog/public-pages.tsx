/** The catalogue as visitors see it: public packages, with their plans and prices. */
import './public.css'
import { keepPreviousData, queryOptions, useQueries, useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import { type ReactElement, type ReactNode, useState } from 'react'
import { api, type Output } from '../../api/client'
import { ButtonLink } from '../../components/button'
import { FeaturedRow, featuredNames } from '../../components/featured'
import { Logo } from '../../components/icon'
import { useTitle } from '../../components/page'
import { SearchField } from '../../components/search-field'
import { QueryView } from '../../components/states'
import { Tile } from '../../components/tile'
import { titleFromKey } from '../../lib/form/fields'
import { PORTAL } from '../../lib/packages'
import { sessionQuery } from '../../lib/session'
import { CardFace, type HeadingLevel } from './components/card-face'
import { Shelves } from './components/shelves'
import { categoriesBySize } from './rules/shelves'
import { catalogTexts } from './rules/texts'

type PublicPackage = Output<'get', '/catalog/public/'>['results'][number]

const publicPackagesQuery = (query: { q?: string; package?: string }) =>
  queryOptions({
    queryKey: ['public-packages', query],
    queryFn: ({ signal }) => api.get('/catalog/public/', { query: { ...query, limit: 100 }, signal }),
    placeholderData: keepPreviousData,
  })

function Frame({ title, children }: { title: string; children: ReactNode }): ReactElement {
  useTitle(title)
  const user = useQuery(sessionQuery).data?.user
  return (
    <main className="public-catalogue stack" id="main">
      <div className="row">
        <Link className="logo sign-in-logo" to="/catalogue">
          <Logo />
          Anywhere
        </Link>
        <ButtonLink to="/">{user ? 'Open the portal' : 'Sign in'}</ButtonLink>
      </div>
      <h1 className="break">{title}</h1>
      {children}
    </main>
  )
}

/** In a large catalogue, the featured packages that are not on the first page are loaded one by one. */
function PublicFeatured({ loaded, hasMore }: { loaded: PublicPackage[]; hasMore: boolean }): ReactElement {
  const bundled = loaded.filter((item) => item.provider === PORTAL)
  const missing = hasMore ? featuredNames.filter((name) => !bundled.some((item) => item.name === name)) : []
  const more = useQueries({ queries: missing.map((name) => publicPackagesQuery({ package: `${PORTAL}/${name}` })) })
  const found = [...bundled, ...more.flatMap(({ data }) => data?.results ?? [])]
  return (
    <FeaturedRow
      bundled={more.some(({ isPending }) => isPending) ? undefined : found}
      linkTo={(name) => ({ to: '/catalogue/$provider/$name', params: { provider: PORTAL, name } })}
    />
  )
}

function PublicCard({ item, heading }: { item: PublicPackage; heading: HeadingLevel }): ReactElement {
  const { provider, name } = item
  const managed = (
    <span key="managed" className="tag">
      Managed service available
    </span>
  )
  return (
    <Link className="card package-card" to="/catalogue/$provider/$name" params={{ provider, name }}>
      <CardFace
        item={item}
        heading={heading}
        byline={provider === PORTAL ? null : item.provider_name}
        badges={item.offers_management ? [managed] : []}
      />
    </Link>
  )
}

export function PublicCataloguePage(): ReactElement {
  const [q, setQ] = useState('')
  const query = useQuery(publicPackagesQuery({ q }))
  return (
    <Frame title="Catalogue">
      <div className="row">
        <SearchField label="Search packages" placeholder="Search packages" value={q} onChange={setQ} />
      </div>
      <QueryView query={query} what="the catalogue">
        {({ results, next }) => (
          <>
            {results.length === 0 && <p className="dim">No public package matches.</p>}
            {!q && <PublicFeatured loaded={results} hasMore={Boolean(next)} />}
            <Shelves
              cards={results}
              categories={q ? null : categoriesBySize(results).map((name) => ({ name, title: titleFromKey(name) }))}
              firstPage={results.length}
            >
              {(item, heading) => <PublicCard key={item.reference} item={item} heading={heading} />}
            </Shelves>
            {next && <p className="dim">These are the first {results.length} packages. Search to find others.</p>}
            {results.length > 0 && <p className="tiny faint">{catalogTexts.trademarks}</p>}
          </>
        )}
      </QueryView>
    </Frame>
  )
}

function Details({ item }: { item: PublicPackage }): ReactElement {
  const params = { provider: item.provider, name: item.name }
  return (
    <>
      <div className="row">
        <Tile iconUrl={item.icon_url} size="lg" />
        <div className="break">
          <p>{item.summary}</p>
          <p className="dim">
            Provided by {item.provider_name}. It runs in your own Kubernetes cluster.
            {item.offers_management && ' Its provider can manage it for you.'}
          </p>
        </div>
      </div>
      <div className="row">
        <ButtonLink variant="main" to="/catalogue/$provider/$name/install" params={params}>
          Install {item.title}
        </ButtonLink>
      </div>
      <div className="offers">
        {item.plans.map(({ name, title, summary, price }) => (
          <section key={name} className="card public-plan break">
            <h2>{title}</h2>
            <p className="dim">{summary}</p>
            <b>{price ?? 'No price is set.'}</b>
            <ButtonLink to="/catalogue/$provider/$name/install" params={params} search={{ plan: name }}>
              Choose {title}
            </ButtonLink>
          </section>
        ))}
      </div>
    </>
  )
}

export function PublicPackagePage(): ReactElement {
  const params = useParams({ from: '/catalogue/$provider/$name' })
  const query = useQuery(publicPackagesQuery({ package: `${params.provider}/${params.name}` }))
  return (
    <Frame title={query.data?.results[0]?.title ?? params.name}>
      <QueryView query={query} what="the package">
        {({ results: [item] }) =>
          item ? (
            <Details item={item} />
          ) : (
            <>
              <p>No public package has this name. If it was shared with your organization, you can still install it.</p>
              <Link to="/catalogue/$provider/$name/install" params={params}>
                Continue in your organization
              </Link>
            </>
          )
        }
      </QueryView>
    </Frame>
  )
}
