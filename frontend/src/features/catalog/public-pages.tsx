/** The catalogue as visitors see it: public packages, with their plans and prices. */
import './public.css'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import { type ReactElement, type ReactNode, useState } from 'react'
import { api, type Output } from '../../api/client'
import { ButtonLink } from '../../components/button'
import { Logo } from '../../components/icon'
import { useTitle } from '../../components/page'
import { SearchField } from '../../components/search-field'
import { QueryView } from '../../components/states'
import { Tile } from '../../components/tile'
import { sessionQuery } from '../../lib/session'

type PublicPackage = Output<'get', '/catalog/public/'>['results'][number]

const usePublicPackages = (query: { q?: string; package?: string }) =>
  useQuery({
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

export function PublicCataloguePage(): ReactElement {
  const [q, setQ] = useState('')
  const query = usePublicPackages({ q })
  return (
    <Frame title="Catalogue">
      <div className="row">
        <SearchField label="Search packages" placeholder="Search packages" value={q} onChange={setQ} />
      </div>
      <QueryView query={query} what="the catalogue">
        {({ results, next }) => (
          <>
            {results.length === 0 && <p className="dim">No public package matches.</p>}
            <div className="offers">
              {results.map((item) => (
                <Link
                  key={item.reference}
                  className="card offer"
                  to="/catalogue/$provider/$name"
                  params={{ provider: item.provider, name: item.name }}
                >
                  <Tile name={item.name} title={item.title} iconUrl={item.icon_url} category={item.category} />
                  <div>
                    <div className="offer-head">
                      <h2>{item.title}</h2>
                      <small>{item.provider_name}</small>
                    </div>
                    <p title={item.summary}>{item.summary}</p>
                  </div>
                </Link>
              ))}
            </div>
            {next && <p className="dim">These are the first {results.length} packages. Search to find others.</p>}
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
        <Tile name={item.name} title={item.title} iconUrl={item.icon_url} category={item.category} size="lg" />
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
  const query = usePublicPackages({ package: `${params.provider}/${params.name}` })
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
