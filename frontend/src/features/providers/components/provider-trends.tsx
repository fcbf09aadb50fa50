/** A provider's installs, usage and support requests over 12 weeks. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Adoption, ProviderTrends } from '../../../api/types'
import { changeText, Trend } from '../../../components/trend'
import { installsByWeek } from '../rules/adoption'

export function Trends({
  provider,
  adoption,
  trends: { weeks, open_support_requests: open },
}: {
  provider: string
  adoption: Adoption[]
  trends: ProviderTrends
}): ReactElement {
  const installs = installsByWeek(adoption)
  const link = (page: 'customers' | 'usage' | 'support', label: string) => (
    <Link to={`/p/$provider/${page}`} params={{ provider }}>
      {label}
    </Link>
  )
  return (
    <div className="trends">
      <Trend title={link('customers', 'Installs')} points={installs}>
        {changeText(installs)}
      </Trend>
      <Trend title={link('usage', 'Usage')} points={weeks.map(({ at, hours }) => ({ at, value: hours }))} unit="hours">
        hours in the last 7 days, without practice clusters
      </Trend>
      <Trend
        title={link('support', 'Support requests')}
        points={weeks.map(({ at, support_requests }) => ({ at, value: support_requests }))}
        now={open}
        unit="new"
      >
        open now
      </Trend>
    </div>
  )
}
