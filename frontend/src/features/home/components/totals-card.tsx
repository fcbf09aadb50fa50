/** Service counts by cluster or package: total and unhealthy. */
import { Link } from '@tanstack/react-router'
import type { ReactElement, ReactNode } from 'react'
import type { ServiceTotals } from '../../../api/types'
import { VerdictIcon } from '../../../components/icon'
import { verdictLabels, verdictOrder } from '../../../components/verdict'
import { count } from '../../../lib/format'
import type { ServiceFilters } from '../../../lib/service-filters'
import { servicesCount } from '../../../lib/service-totals'

/** The row limit that keeps Home short. */
const most = 6

export interface TotalsLine {
  name: string
  title: string
  counts: ServiceTotals['packages'][number]['counts']
  search: ServiceFilters
  icon: ReactNode
  /** A problem of the group itself, such as an unreachable cluster. */
  note?: string
}

function Line({ org, line }: { org: string; line: TotalsLine }): ReactElement {
  const total = servicesCount(line)
  const unwell = verdictOrder.filter((verdict) => verdict !== 'healthy' && (line.counts[verdict] ?? 0) > 0)
  return (
    <li>
      {line.icon}
      <span className="grow break">
        <Link to="/o/$org/services" params={{ org }} search={line.search}>
          {line.title}
        </Link>
        {line.note && <small className="dim block-line">{line.note}</small>}
      </span>
      {unwell.map((verdict) => (
        <Link
          key={verdict}
          className="plain-link num"
          to="/o/$org/services"
          params={{ org }}
          search={{ ...line.search, verdict }}
          title={`${line.counts[verdict]} ${verdictLabels[verdict].toLowerCase()}`}
        >
          <VerdictIcon verdict={verdict} label={verdictLabels[verdict]} /> {line.counts[verdict]}
        </Link>
      ))}
      <span className="num dim total">
        {total}
        <span className="vh"> {total === 1 ? 'service' : 'services'}</span>
      </span>
    </li>
  )
}

export function TotalsCard({
  org,
  title,
  lines,
  all,
}: {
  org: string
  title: string
  lines: TotalsLine[]
  all: ReactNode
}): ReactElement {
  return (
    <section className="card" aria-label={title}>
      <header>
        <h2>{title}</h2>
        <span className="end small">
          {lines.length > most ? <>{count(lines.length - most, 'more', 'more')} · </> : ''}
          {all}
        </span>
      </header>
      <ul className="totals">
        {lines.slice(0, most).map((line) => (
          <Line key={line.name} org={org} line={line} />
        ))}
      </ul>
    </section>
  )
}
