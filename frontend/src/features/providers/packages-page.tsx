/** For providers: each package's installs by version, their health, and why operations failed. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { apiUrl, asProblem } from '../../api/client'
import type { Adoption, ProviderPackage } from '../../api/types'
import { Button, ButtonLink } from '../../components/button'
import { VerdictIcon } from '../../components/icon'
import { OwnersOnly } from '../../components/owners-only'
import { PageHead } from '../../components/page'
import { Empty, QueryView, SkeletonCard } from '../../components/states'
import { Tile } from '../../components/tile'
import { TimeAgo } from '../../components/time'
import { Verdict, verdictLabels } from '../../components/verdict'
import { count } from '../../lib/format'
import { providerPackagesQuery, providersQuery } from '../../lib/providers'
import { useListing } from './api/listing'
import { adoptionQuery } from './api/provider-packages'
import { InstallsCard } from './components/installs-card'
import { JobsCard } from './components/jobs-card'
import { ProviderTabs } from './components/provider-tabs'
import { UploadCard } from './components/upload-card'
import { VersionWeeks } from './components/version-weeks'
import { adoptionText, healthCounts, healthyShare, versionBars } from './rules/adoption'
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
          <i style={{ '--p': `${bar.percent}%` }} />
        </span>,
        <span key={`${bar.version}-c`}>{bar.installs}</span>,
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

/** The package's visibility, and how to request public listing. */
function Listed({ provider, entry }: { provider: string; entry: ProviderPackage }): ReactElement {
  const ask = useListing()
  const { name, title } = entry.package
  if (entry.listing === 'public') return <span className="end faint small">visible to everybody</span>
  if (entry.listing === 'requested') return <span className="end faint small">{providerTexts.awaitsApproval}</span>
  return (
    <span className="end row">
      {ask.error ? (
        <span className="small" role="alert">
          {asProblem(ask.error).detail}
        </span>
      ) : (
        <span className="faint small break">
          {entry.message ? providerTexts.notListed(entry.message) : 'visible to your organization'}
        </span>
      )}
      <OwnersOnly>
        <Button
          small
          busy={ask.isPending}
          aria-label={`List ${title} for everybody`}
          onClick={() => ask.mutate({ provider, name, verb: 'share' })}
        >
          List for everybody
        </Button>
      </OwnersOnly>
    </span>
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
        <Tile
          name={entry.package.name}
          title={entry.package.title}
          iconUrl={
            entry.package.icon_url ??
            apiUrl('/providers/{provider}/packages/{name}/icon/', { path: { provider, name: entry.package.name } })
          }
        />
        <h2 id={`p-${entry.package.name}`}>
          <Link to="/p/$provider/packages/$package" params={{ provider, package: entry.package.name }}>
            {entry.package.title}
          </Link>
        </h2>
        <span className="faint small">{count(entry.installs, 'install')}</span>
        <Listed provider={provider} entry={entry} />
      </header>
      {entry.installs === 0 && entry.failed_operations.length === 0 ? (
        <p className="pad dim">Nobody has installed it yet.</p>
      ) : (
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
            <div className="tally small">
              {healthCounts(entry).map(({ verdict, count: n }) => (
                <Verdict key={verdict} verdict={verdict}>
                  {n} {verdictLabels[verdict].toLowerCase()}
                </Verdict>
              ))}
            </div>
            {entry.versions.length > 0 && (
              <>
                <h3>Installs by version</h3>
                {adoption && adoption.installs > 0 && <p className="small dim">{adoptionText(adoption)}</p>}
                <Versions entry={entry} />
                {adoption && <VersionWeeks adoption={adoption} versions={entry.versions.map((each) => each.version)} />}
              </>
            )}
          </div>
        </div>
      )}
    </section>
  )
}

export function PackagesPage(): ReactElement {
  const { provider } = useParams({ from: '/app/p/$provider/packages' })
  const org = useQuery(providersQuery).data?.find((each) => each.slug === provider)?.organization
  const query = useQuery(providerPackagesQuery(provider))
  const adoption = useQuery(adoptionQuery(provider))
  const total = query.data?.reduce((sum, entry) => sum + entry.installs, 0)
  return (
    <>
      <PageHead
        title="Packages"
        lead={
          total === undefined
            ? 'Your published packages and their health.'
            : `${count(query.data?.length ?? 0, 'package')}, ${count(total, 'install')}.`
        }
        acts={
          <>
            <ButtonLink to="/p/$provider/support" params={{ provider }}>
              Support requests
            </ButtonLink>
            <ButtonLink to="/p/$provider/usage" params={{ provider }}>
              Usage and prices
            </ButtonLink>
          </>
        }
      />
      <ProviderTabs provider={provider} />
      <OwnersOnly>
        <UploadCard provider={provider} />
      </OwnersOnly>
      <QueryView
        query={query}
        what="the packages"
        skeleton={
          <>
            <SkeletonCard lines={5} />
            <SkeletonCard lines={5} />
          </>
        }
        isEmpty={(list) => list.length === 0}
        empty={
          <section className="card">
            <Empty title={providerTexts.nothingPublished}>
              A package you publish appears here with its installs, their health and their errors.
            </Empty>
          </section>
        }
      >
        {(list) => (
          <>
            {list.map((entry) => (
              <PackageSection
                key={entry.package.name}
                provider={provider}
                entry={entry}
                org={org}
                adoption={adoption.data?.find((each) => each.package === entry.package.name)}
              />
            ))}
            <InstallsCard provider={provider} />
          </>
        )}
      </QueryView>
      {!query.isPending && <JobsCard provider={provider} />}
    </>
  )
}
