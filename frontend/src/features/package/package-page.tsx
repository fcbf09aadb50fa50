/** A package: its purpose, its plans and what it manages; then its requirements and what it creates. */

import { useQuery } from '@tanstack/react-query'
import { Link, useParams, useSearch } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import type { Package } from '../../api/types'
import { Badges } from '../../components/badges'
import { Button, ButtonLink } from '../../components/button'
import { ChartView } from '../../components/chart-view'
import { CopyButton } from '../../components/copy-button'
import { Icon } from '../../components/icon'
import { PageHead } from '../../components/page'
import { PlanPrice } from '../../components/price'
import { Skeleton, SkeletonCard } from '../../components/states'
import { Tile } from '../../components/tile'
import { Moment } from '../../components/time'
import { type Destination, destinationOf } from '../../lib/destination'
import { amounts } from '../../lib/format'
import { useIsMaintainer } from '../../lib/is-maintainer'
import { packageQuery, referenceOf } from '../../lib/packages'
import { CAN_GROW, canAlwaysGrow, planSummary } from '../../lib/plans'
import { useMayChange, useOrg } from '../../lib/session'
import { versionsText } from '../../lib/software'
import { ConformanceCard } from './components/conformance-card'
import { FitCard } from './components/fit-card'
import { ManagementCard } from './components/management-card'
import { Members } from './components/members'
import { OperatorCard } from './components/operator-card'
import { PurposeCard } from './components/purpose-card'
import { needsOf } from './rules/needs'
import { packageTexts } from './rules/texts'

function PackageSkeleton(): ReactElement {
  return (
    <div className="stack">
      <Skeleton width="14rem" height="2rem" />
      <div className="split">
        <SkeletonCard lines={8} />
        <SkeletonCard lines={4} />
      </div>
    </div>
  )
}

/** The README with its headings demoted below the section's `h2`, and scrollable blocks made focusable. */
function below(html: string): string {
  const levels = [...html.matchAll(/<h([1-6])[\s>]/g)].map((found) => Number(found[1]))
  const lower = 3 - Math.min(...levels, 3)
  return html
    .replace(
      /<(\/?)h([1-6])(?=[\s>])/g,
      (_, slash: string, level: string) => `<${slash}h${Math.min(6, Number(level) + lower)}`,
    )
    .replace(/<(pre|table)(?=[\s>])/g, '<$1 tabindex="0"')
}

export function PackagePage(): ReactElement {
  const org = useOrg()
  const { package: name } = useParams({ from: '/app/o/$org/catalogue/$package' })
  const query = useQuery(packageQuery(name))
  return (
    <ChartView org={org} page query={query} what={name} skeleton={<PackageSkeleton />}>
      {(item) => <Ready org={org} item={item} />}
    </ChartView>
  )
}

function Plans({ item }: { item: Package }): ReactElement {
  return (
    <section className="card">
      <header>
        <h2>Plans</h2>
        {canAlwaysGrow(item) && <span className="faint small">{CAN_GROW}</span>}
      </header>
      <table className="flat">
        <thead>
          <tr>
            <th>Plan</th>
            <th className="right">CPU</th>
            <th className="right">Memory</th>
            <th className="right">Disk</th>
          </tr>
        </thead>
        <tbody className="num">
          {item.plans.map((plan) => (
            <tr key={plan.name}>
              <td>
                <b>{plan.title}</b> {plan.recommended && <span className="tag brand">recommended</span>}
                <div className="small dim">{planSummary(item, plan)}</div>
                <PlanPrice item={item} plan={plan.name} showsRates />
              </td>
              <td data-l="CPU" className="right">
                {amounts(plan.requests).cpu}
              </td>
              <td data-l="Memory" className="right">
                {amounts(plan.requests).memory}
              </td>
              <td data-l="Disk" className="right">
                {amounts(plan.requests).disk}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

/** Only the newest few are shown until the list is expanded. */
const newest = 3

function Versions({ item }: { item: Package }): ReactElement {
  const [all, setAll] = useState(false)
  return (
    <section className="card">
      <header>
        <h2>Versions</h2>
      </header>
      <table className="flat">
        <thead>
          <tr>
            <th>{item.kind === 'stack' ? 'Stack' : 'Package'}</th>
            {item.kind === 'package' && <th>{item.title}</th>}
            <th>Published</th>
            <th>Digest</th>
          </tr>
        </thead>
        <tbody className="num">
          {item.versions.slice(0, all ? undefined : newest).map((each) => (
            <tr key={each.version}>
              <td>
                <b>{each.version}</b> {each.version === item.version && <span className="tag brand">current</span>}
              </td>
              {item.kind === 'package' && <td data-l={item.title}>{each.app_version}</td>}
              <td data-l="Published">
                <Moment at={each.published_at} />
              </td>
              <td data-l="Digest" className="mono">
                <span className="row nowrap-row">
                  <span title={each.digest}>{each.digest.slice(0, 19)}…</span>
                  <CopyButton icon text={each.digest} label={`Copy the digest of ${each.version}`} />
                </span>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {!all && item.versions.length > newest && (
        <div className="pad">
          <Button small variant="quiet" onClick={() => setAll(true)}>
            Show {item.versions.length - newest} more
          </Button>
        </div>
      )}
    </section>
  )
}

/** Why the publisher deprecated the version, and its successor: another version or a package. */
function Deprecated({ org, item, search }: { org: string; item: Package; search: Destination }): ReactElement {
  const isVersion = item.versions.some((each) => each.version === item.successor)
  return (
    <p className="note">
      <span className="grow">
        <b>This version is deprecated.</b> {item.reason}
        {item.successor && isVersion && ` Use ${item.successor}.`}
      </span>{' '}
      {item.successor && !isVersion && (
        <Link to="/o/$org/catalogue/$package" params={{ org, package: item.successor }} search={search}>
          Use {item.successor}
        </Link>
      )}
    </p>
  )
}

function Ready({ org, item }: { org: string; item: Package }): ReactElement {
  const mayChange = useMayChange()
  const isMaintainer = useIsMaintainer(org, item.provider.slug)
  const search = destinationOf(useSearch({ from: '/app/o/$org/catalogue/$package' }))
  return (
    <>
      <PageHead
        title={item.title}
        lead={item.summary}
        crumbs={[{ label: 'Catalogue', link: { to: '/o/$org/catalogue', params: { org }, search } }]}
        tile={<Tile iconUrl={item.icon_url} size="lg" />}
        acts={
          mayChange ? (
            <ButtonLink
              variant="main"
              to="/o/$org/catalogue/$package/install"
              params={{ org, package: referenceOf(item) }}
              search={search}
            >
              Install {item.title}
              {search.cluster && ` on ${search.cluster}`}
            </ButtonLink>
          ) : (
            <span className="small dim">An owner or member of the organization can install it.</span>
          )
        }
      >
        <div className="row small dim">
          <span>{item.provider.name}</span>
          <span>·</span>
          <span>
            {item.kind === 'stack'
              ? packageTexts.stackOf(item.members.length)
              : versionsText(item.app_version, item.version)}
          </span>
          {item.license && (
            <>
              <span>·</span>
              <span>{packageTexts.license(item.license)}</span>
            </>
          )}
          {isMaintainer && item.kind === 'package' && (
            <>
              <span>·</span>
              <Link
                to="/p/$provider/packages/$package/versions/$version"
                params={{ provider: item.provider.slug, package: item.name, version: item.version }}
              >
                Edit listing
              </Link>
            </>
          )}
          <Badges of={item.badges} />
        </div>
        {item.listing === 'public' && (
          <a className="small" href={`/catalogue/${item.provider.slug}/${item.name}`}>
            Public page for new customers
          </a>
        )}
      </PageHead>
      {item.state === 'deprecated' && <Deprecated org={org} item={item} search={search} />}
      <div className="split">
        <div className="stack" style={{ '--gap': 'var(--aw-5)' }}>
          <PurposeCard item={item} />
          {item.kind === 'stack' && <Members org={org} item={item} />}
          <Plans item={item} />
          <OperatorCard item={item} />
          {item.kind === 'package' && <ManagementCard item={item} />}
          {item.conformance && <ConformanceCard result={item.conformance} />}
          <Versions item={item} />
        </div>
        <aside className="stack sticky" aria-label="Where it fits and what it requires">
          <FitCard org={org} item={item} />
          {item.kind === 'package' && (
            <section className="card">
              <header>
                <h2>{packageTexts.needs}</h2>
              </header>
              <div className="pad">
                <dl className="kv">
                  {needsOf(item.requires).map((need) => [
                    <dt key={need.name}>{need.name}</dt>,
                    <dd key={`${need.name}v`}>{need.value}</dd>,
                  ])}
                </dl>
              </div>
            </section>
          )}
          <section className="card">
            <header>
              <h2>Provider</h2>
            </header>
            <div className="pad stack" style={{ '--gap': 'var(--aw-3)' }}>
              <p>
                <b>{item.provider.name}</b>
                {item.maintainer && item.maintainer !== item.provider.name && (
                  <>
                    <br />
                    <span className="dim small">Maintained by {item.maintainer}</span>
                  </>
                )}
              </p>
              {item.links.length > 0 && (
                <ul className="links">
                  {item.links.map((each) => (
                    <li key={each.url}>
                      <a href={each.url} target="_blank" rel="noreferrer noopener">
                        {each.title}
                        <Icon name="external" label="opens in a new window" />
                      </a>
                    </li>
                  ))}
                </ul>
              )}
            </div>
          </section>
          {item.kind === 'package' && (
            <p className="small">
              <Link to="/o/$org/services" params={{ org }} search={{ package: referenceOf(item) }}>
                Your services of this package
              </Link>
            </p>
          )}
        </aside>
      </div>
      {item.kind === 'package' && item.creates.length > 0 && (
        <details className="card">
          <summary className="pad">
            <Icon name="right" className="chev" />
            <h2>What it creates in your cluster</h2>
          </summary>
          <div className="pad prose">
            <ul>
              {item.creates.map((each) => (
                <li key={each}>{each}</li>
              ))}
            </ul>
          </div>
        </details>
      )}
      {item.readme_html && (
        <details className="card">
          <summary className="pad">
            <Icon name="right" className="chev" />
            <h2>README</h2>
            {item.kind === 'package' && (
              <span className="faint small">all values, and how to use the chart with Helm</span>
            )}
          </summary>
          {/* biome-ignore lint/security/noDangerouslySetInnerHtml: the server sanitizes this HTML */}
          <div className="pad prose" dangerouslySetInnerHTML={{ __html: below(item.readme_html) }} />
        </details>
      )}
    </>
  )
}
