/** All organizations together over the last 30 days. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { HealthTally } from '../../../components/health-tally'
import { QueryView, SkeletonCard } from '../../../components/states'
import { changeText, Trend } from '../../../components/trend'
import { trendsQuery } from '../api/status'

export function PortalTrends(): ReactElement {
  return (
    <QueryView query={useQuery(trendsQuery)} what="the trends" skeleton={<SkeletonCard lines={6} />}>
      {({ days, health }) => {
        const of = (name: Exclude<keyof (typeof days)[number], 'at'>) =>
          days.map((day) => ({ at: day.at, value: day[name] }))
        return (
          <>
            <div className="trends">
              <Trend title={<Link to="/admin/organizations">Organizations</Link>} points={of('organizations')}>
                {changeText(of('organizations'))}
              </Trend>
              <Trend title="Clusters" points={of('clusters')}>
                {changeText(of('clusters'))}
              </Trend>
              <Trend title="Services" points={of('services')}>
                {changeText(of('services'))}
              </Trend>
              <Trend title="Failed operations" points={of('failed_operations')}>
                in the last 24 hours
              </Trend>
            </div>
            {Object.keys(health).length > 0 && (
              <section className="card" aria-labelledby="all-health">
                <header>
                  <h2 id="all-health">Health of all services</h2>
                </header>
                <div className="pad">
                  <HealthTally counts={health} />
                </div>
              </section>
            )}
          </>
        )
      }}
    </QueryView>
  )
}
