/** What an app's overview leads with: its URL, what is live, and the services that it uses. */
import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement, ReactNode } from 'react'
import type { Service } from '../../../api/types'
import { CopyButton } from '../../../components/copy-button'
import { SimulatedUrl } from '../../../components/needs-real-cluster'
import { QueryView, Skeleton } from '../../../components/states'
import { TimeAgo } from '../../../components/time'
import { historyQuery } from '../../../lib/revisions'
import { pagesQuery } from '../../../lib/service-pages'
import { useMayChange } from '../../../lib/session'
import { deploymentsQuery } from '../api/deployments'
import { connectionQuery } from '../api/get-connection'
import { BoundServices } from '../components/bound-services'
import { webAddress } from '../rules/connect'
import { useDialog } from '../use-dialog'

type Props = { service: Service; org: string }

const line = <Skeleton width="60%" />

function Url({ service }: Props): ReactElement {
  const pages = useQuery(pagesQuery(service.id)).data
  const mayChange = useMayChange()
  const { open } = useDialog()
  const page = pages?.refusal ? undefined : pages?.results[0]
  return (
    <QueryView query={useQuery(connectionQuery(service.id))} what="the URL" skeleton={line}>
      {({ endpoints, domain }) => {
        const url = endpoints.map((one) => webAddress(one.url)).find(Boolean)
        if (url && service.cluster.is_practice) return <SimulatedUrl url={url} />
        if (url)
          return (
            <div className="row nowrap-row">
              <a className="break" href={url} target="_blank" rel="noopener noreferrer">
                {url}
              </a>
              <CopyButton icon text={url} label={`Copy ${url}`} />
            </div>
          )
        if (endpoints.length === 0) return <span className="dim">It appears when the app is up.</span>
        return (
          <div className="row">
            <span className="dim">It has no public URL.</span>
            {page && (
              <a href={page.open_path} target="_blank" rel="noopener">
                View it through the portal
              </a>
            )}
            {domain && mayChange && (
              <button type="button" className="link-btn" onClick={() => open({ do: 'share' })}>
                Add a domain
              </button>
            )}
          </div>
        )
      }}
    </QueryView>
  )
}

function Live({ service, org }: Props): ReactElement {
  const builds = useInfiniteQuery({ ...deploymentsQuery(service.id), enabled: service.has_deployments })
  const build = builds.data?.pages.flatMap((page) => page.results).find(({ state }) => state === 'live')
  return (
    <QueryView query={useQuery(historyQuery(service.id))} what="the live version" skeleton={line}>
      {(revisions) => {
        const live = revisions.find(({ status }) => status !== 'failed')
        if (builds.isLoading) return line
        if (!live) return <span className="dim">No deployment has succeeded yet.</span>
        return (
          <>
            <Link to="/o/$org/services/$id/deployments" params={{ org, id: service.id }}>
              {live.commit && <code>{live.commit.slice(0, 7)}</code>}{' '}
              {build ? build.message || `Deployment ${build.number}` : live.image || `Revision ${live.revision}`}
            </Link>
            <span className="small dim block-line">
              {build?.ref && `${build.ref} · `}last changed <TimeAgo at={live.at} /> by {live.by ?? 'Anywhere'}
            </span>
          </>
        )
      }}
    </QueryView>
  )
}

export function AppCard({ service, org }: Props): ReactElement {
  const uses = service.bound_to ?? []
  const hasLogin = useQuery(connectionQuery(service.id)).data?.credential_keys.includes('password')
  const facts: [string, ReactNode][] = [
    ['URL', <Url key="url" service={service} org={org} />],
    ['Live', <Live key="live" service={service} org={org} />],
    ['Uses', uses.length > 0 ? <BoundServices key="uses" list={uses} org={org} /> : 'No database or other service.'],
  ]
  return (
    <section className="card" aria-labelledby="app">
      <header>
        <h2 id="app">App</h2>
        <Link className="end small" to="/o/$org/services/$id/connect" params={{ org, id: service.id }}>
          {hasLogin ? 'Login and addresses' : 'All addresses'}
        </Link>
      </header>
      <dl className="pad kv lead-facts">
        {facts.map(([title, fact]) => [<dt key={title}>{title}</dt>, <dd key={`${title}-fact`}>{fact}</dd>])}
      </dl>
    </section>
  )
}
