/** For providers: what needs them, trends, unfinished rollouts, then each package's failures and health by version. */
import '../../styles/ops.css'
import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Adoption, ProviderPackage } from '../../api/types'
import { ButtonLink } from '../../components/button'
import { HealthTally } from '../../components/health-tally'
import { VerdictIcon } from '../../components/icon'
import { PageHead } from '../../components/page'
import { ProblemPanel } from '../../components/problem-panel'
import { Empty, QueryView, SkeletonCard } from '../../components/states'
import { TimeAgo } from '../../components/time'
import { count } from '../../lib/format'
import { providerPackagesQuery, providersQuery } from '../../lib/providers'
import { managedServicesQuery, openIncidentsQuery } from '../support'
import { adoptionQuery, trendsQuery } from './api/provider-packages'
import { rolloutsQuery } from './api/rollouts'
import { NeedsCard } from './components/needs-card'
import { PackageTile } from './components/package-tile'
import { Trends } from './components/provider-trends'
import { RolloutCard } from './components/rollout-card'
import { VersionWeeks } from './components/version-weeks'
import { adoptionText, healthCounts, healthyPercent, healthyShare, versionBars } from './rules/adoption'
import { listedServices, needsOf } from './rules/needs'
import { providerTexts } from './rules/texts'

function Versions({ entry }: { entry: ProviderPackage }): ReactElement {
  return (
    <div className="vbars num">
      {versionBars(entry).map((bar) => [
        <b key={`${bar.version}-n`}>{bar.version}</b>,
        <span
          key={`${bar.version}-b`}
          className="bar"
          role="img"
          aria-label={`${bar.version}: ${count(bar.installs, 'install')}, ${bar.healthy} healthy`}
        >
          <i style={{ '--p': `${healthyPercent(bar)}%` }} />
          <i className="warn" style={{ '--p': `${bar.percent - healthyPercent(bar)}%` }} />
        </span>,
        <span key={`${bar.version}-c`}>
          {bar.healthy} of {bar.installs} healthy
        </span>,
      ])}
    </div>
  )
}

/** Compares the number of failed operations with the previous 30 days. */
function trend({ count: now, before }: ProviderPackage['failed_operations'][number]): string {
  return before === undefined ? '' : ` (${now === before ? 'same as' : before} in the 30 days before)`
}

function Failures({ entry, org }: { entry: ProviderPackage; org: string | undefined }): ReactElement {
  if (entry.failed_operations.length === 0) return <p className="in-pad dim">No operation on this package failed.</p>
  return (
    <>
      {entry.failed_operations.map((failure) => (
        <div className="act" key={failure.cause_code}>
          <VerdictIcon verdict="failed" label="Failed" />
          <div>
            <b>{failure.title}</b>{' '}
            <span className="faint small">
              · {count(failure.count, 'operation')} in 30 days{trend(failure)}, last <TimeAgo at={failure.last_at} />
            </span>
            <p>
              <code className="faint">{failure.cause_code}</code>
            </p>
          </div>
          <div className="fix">
            {org &&
              (failure.examples ?? []).slice(0, 3).map((id, index) => (
                <Link key={id} className="small" to="/o/$org/operations/$id" params={{ org, id }}>
                  Example {index + 1}
                </Link>
              ))}
          </div>
        </div>
      ))}
    </>
  )
}

function PackageSection({
  provider,
  entry,
  org,
  adoption,
}: {
  provider: string
  entry: ProviderPackage
  org: string | undefined
  adoption: Adoption | undefined
}): ReactElement {
  const share = healthyShare(entry)
  return (
    <section className="card" aria-labelledby={`p-${entry.package.name}`}>
      <header>
        <PackageTile provider={provider} entry={entry} />
        <h2 id={`p-${entry.package.name}`}>
          <Link to="/p/$provider/packages/$package" params={{ provider, package: entry.package.name }}>
            {entry.package.title}
          </Link>
        </h2>
        <span className="faint small">{count(entry.installs, 'install')}</span>
      </header>
      <div className="split provider-split">
        <div>
          <h3>Failed operations, by cause</h3>
          <Failures entry={entry} org={org} />
        </div>
        <div className="in-pad stack">
          {share && (
            <div className="row baseline">
              <span className="big-num">{share.percent} %</span>
              <span className="dim">healthy, {share.text}</span>
            </div>
          )}
          <HealthTally counts={healthCounts(entry)} />
          {entry.versions.length > 0 && (
            <>
              <h3>Installs and health by package version</h3>
              {adoption && adoption.installs > 0 && <p className="small dim">{adoptionText(adoption)}</p>}
              <Versions entry={entry} />
              {adoption && <VersionWeeks adoption={adoption} versions={entry.versions.map((each) => each.version)} />}
            </>
          )}
        </div>
      </div>
    </section>
  )
}

/** Causes on the customer's side are looked for among this many services, worst health first. */
const WORST_SERVICES = 100

const isUsed = (entry: ProviderPackage) => entry.installs > 0 || entry.failed_operations.length > 0

export function OverviewPage(): ReactElement {
  const { provider } = useParams({ from: '/app/p/$provider/' })
  const org = useQuery(providersQuery).data?.find((each) => each.slug === provider)?.organization
  const incidents = useQuery(openIncidentsQuery(provider))
  const managed = useInfiniteQuery(managedServicesQuery(provider, WORST_SERVICES))
  const query = useQuery(providerPackagesQuery(provider))
  const adoption = useQuery(adoptionQuery(provider))
  const rollouts = useQuery(rolloutsQuery(provider))
  const trends = useQuery(trendsQuery(provider))
  const sources = [incidents, managed, adoption, trends, rollouts]
  // As with alerts, only the provider's own practice clusters count.
  const services = managed.data?.filter((service) => !service.is_simulated || service.organization === org) ?? []
  const listed = listedServices(services, incidents.data ?? [])
  const failed = sources.find(({ error }) => error)
  const unfinished = rollouts.data?.filter(({ state }) => state === 'running' || state === 'paused')
  return (
    <>
      <PageHead title="Overview" lead="What needs attention, and how your packages are doing." />
      {!incidents.isPending && (
        <NeedsCard
          provider={provider}
          incidents={incidents.data ?? []}
          waiting={services.filter((service) => service.is_on_customer_side)}
          needs={
            managed.isPending ? [] : needsOf(query.data ?? [], trends.data?.unanswered_support_requests ?? 0, listed)
          }
          isComplete={Boolean(query.data?.length) && [query, ...sources].every(({ isSuccess }) => isSuccess)}
        />
      )}
      {failed && <ProblemPanel problem={failed.error} onRetry={() => void failed.refetch()} />}
      <QueryView query={query} what="the packages" skeleton={<SkeletonCard lines={5} />}>
        {(list) =>
          // The packages come last, so they wait for the rest, to avoid layout shift.
          sources.some(({ isPending }) => isPending) ? (
            <SkeletonCard lines={5} />
          ) : (
            <>
              {list.length > 0 && trends.data && adoption.data && (
                <Trends provider={provider} adoption={adoption.data} trends={trends.data} />
              )}
              {unfinished?.map((rollout) => (
                <RolloutCard key={rollout.id} rollout={rollout} provider={provider} />
              ))}
              {list.filter(isUsed).map((entry) => (
                <PackageSection
                  key={entry.package.name}
                  provider={provider}
                  entry={entry}
                  org={org}
                  adoption={adoption.data?.find((each) => each.package === entry.package.name)}
                />
              ))}
              {!list.some(isUsed) && (
                <section className="card">
                  <Empty
                    title={list.length > 0 ? providerTexts.nothingInstalled : providerTexts.nothingPublished}
                    action={
                      <ButtonLink to="/p/$provider/packages" params={{ provider }}>
                        Go to packages
                      </ButtonLink>
                    }
                  >
                    A package appears here with its health and its errors once somebody installs it.
                  </Empty>
                </section>
              )}
            </>
          )
        }
      </QueryView>
    </>
  )
}
