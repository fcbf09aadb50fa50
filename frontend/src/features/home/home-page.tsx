/** Home: what needs a person, the services, clusters, operations; short at any scale. */
import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Attention, Overview, ServiceSummary, ServiceTotals } from '../../api/types'
import { ButtonLink } from '../../components/button'
import { Icon } from '../../components/icon'
import { OperationLine } from '../../components/operation-line'
import { PageHead } from '../../components/page'
import { ServiceHealthTable } from '../../components/service-health-table'
import { QueryView, Skeleton, SkeletonCard } from '../../components/states'
import { Verdict, verdictLabels, verdictOrder } from '../../components/verdict'
import { count } from '../../lib/format'
import { unhealthyFirst } from '../../lib/service-totals'
import { servicesQuery, totalsQuery } from '../../lib/services'
import { useMayChange, useOrg } from '../../lib/session'
import { attentionQuery } from './api/attention'
import { overviewQuery } from './api/overview'
import { AttentionCard } from './components/attention-card'
import { FirstSteps } from './components/first-steps'
import { TotalsCard, type TotalsLine } from './components/totals-card'
import { clusterNote, isNew } from './rules/first'
import { homeTitle } from './rules/title'

/** The number of operations shown; the rest are on their own page. */
const recent = 6
const mostServices = 8

function HomeSkeleton(): ReactElement {
  return (
    <div className="stack">
      <Skeleton width="16rem" height="1.6rem" />
      <SkeletonCard lines={3} />
      <div className="cols">
        <SkeletonCard lines={4} />
        <SkeletonCard lines={4} />
      </div>
      <SkeletonCard lines={5} />
    </div>
  )
}

export function HomePage(): ReactElement {
  const org = useOrg()
  const overview = useQuery(overviewQuery(org))
  const attention = useQuery(attentionQuery(org))
  const totals = useQuery(totalsQuery(org))
  const services = useInfiniteQuery(servicesQuery(org))
  // Wait for all queries before rendering, to avoid layout shift.
  return (
    <QueryView page query={overview} what="the overview" skeleton={<HomeSkeleton />}>
      {(seen) => (
        <QueryView page query={totals} what="your services" skeleton={<HomeSkeleton />}>
          {(counted) =>
            isNew(counted) ? (
              <FirstSteps org={org} problems={seen.needs_attention} />
            ) : (
              <QueryView page query={services} what="your services" skeleton={<HomeSkeleton />}>
                {({ pages }) => (
                  <QueryView page query={attention} what="what needs attention" skeleton={<HomeSkeleton />}>
                    {({ results, has_dismissed }) => (
                      <Ready
                        org={org}
                        overview={seen}
                        items={results}
                        hasDismissed={has_dismissed}
                        totals={counted}
                        services={pages[0]?.results.slice(0, mostServices) ?? []}
                      />
                    )}
                  </QueryView>
                )}
              </QueryView>
            )
          }
        </QueryView>
      )}
    </QueryView>
  )
}

function Ready({
  org,
  overview,
  items,
  hasDismissed,
  totals,
  services,
}: {
  org: string
  overview: Overview
  items: Attention[]
  hasDismissed: boolean
  totals: ServiceTotals
  services: ServiceSummary[]
}): ReactElement {
  const mayChange = useMayChange()
  const title = homeTitle({ needs_attention: items, counts: overview.counts })
  const clusters = unhealthyFirst(totals.clusters).map(
    (each): TotalsLine => ({
      ...each,
      title: each.name,
      search: { cluster: each.name },
      icon: <Icon name="cluster" />,
      note: clusterNote(each),
    }),
  )
  return (
    <>
      <PageHead
        title={title.title}
        tab="Home"
        lead={title.lead}
        acts={
          mayChange && (
            <ButtonLink variant="main" to="/o/$org/catalogue" params={{ org }}>
              <Icon name="plus" />
              Install a service
            </ButtonLink>
          )
        }
      >
        <div className="tally small">
          {verdictOrder
            .filter((verdict) => overview.counts[verdict] > 0)
            .map((verdict) => (
              <Link key={verdict} to="/o/$org/services" params={{ org }} search={{ verdict }} className="plain-link">
                <Verdict verdict={verdict}>
                  {overview.counts[verdict]}{' '}
                  {verdict === 'progressing' ? 'in progress' : verdictLabels[verdict].toLowerCase()}
                </Verdict>
              </Link>
            ))}
        </div>
      </PageHead>
      <AttentionCard org={org} items={items} hasDismissed={hasDismissed} />
      <section className="card" aria-labelledby="services-head">
        <header>
          <h2 id="services-head">Services</h2>
          <span className="faint small">most severe first</span>
          <Link className="end small" to="/o/$org/services" params={{ org }}>
            All services
          </Link>
        </header>
        {services.length > 0 ? (
          <ServiceHealthTable org={org} services={services} last="cluster" />
        ) : (
          <p className="pad dim">
            Nothing is installed yet.{' '}
            <Link to="/o/$org/catalogue" params={{ org }}>
              Choose something from the catalogue
            </Link>
            .
          </p>
        )}
      </section>
      <div className="cols" style={{ '--min': '19rem' }}>
        <TotalsCard
          org={org}
          title="By cluster"
          lines={clusters}
          all={
            <Link to="/o/$org/clusters" params={{ org }}>
              All clusters
            </Link>
          }
        />
        <section className="card" aria-labelledby="recent-head">
          <header>
            <h2 id="recent-head">Recent operations</h2>
            <Link className="end small" to="/o/$org/activity/operations" params={{ org }}>
              All operations
            </Link>
          </header>
          <div className="pad">
            {overview.recent.length === 0 && (
              <p className="dim">Installs, changes and checks are listed here with who requested them.</p>
            )}
            <ol className="time" aria-label={count(Math.min(recent, overview.recent.length), 'operation')}>
              {overview.recent.slice(0, recent).map((operation) => (
                <OperationLine key={operation.id} org={org} operation={operation} />
              ))}
            </ol>
          </div>
        </section>
      </div>
    </>
  )
}
