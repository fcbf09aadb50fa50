/** The heading of Services and its views: all, by kind of package, stacks, and what uninstalled services left. */

import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement, ReactNode } from 'react'
import { useLimit } from '../lib/limit'
import { referenceOf } from '../lib/packages'
import type { ServiceFilters } from '../lib/service-filters'
import { totalsQuery } from '../lib/services'
import { PageHead, Tabs } from './page'

/** The catalogue's categories that each view shows. */
const kinds = {
  Data: ['databases', 'streaming', 'caches', 'storage'],
  Apps: ['web', 'observability', 'networking', 'security', 'developer-tools', 'cluster-tools', 'other'],
  Models: ['machine-learning'],
  Compute: ['compute'],
}

/** The list of services passes its `filters`; the other views pass `tab`, their title. */
export function ServiceViews({
  org,
  filters,
  tab,
  lead,
  acts,
}: {
  org: string
  filters?: ServiceFilters
  tab?: string
  lead: string
  acts?: ReactNode
}): ReactElement {
  const limit = useLimit()
  const packages = useQuery(totalsQuery(org)).data?.packages ?? []
  const jobs = packages
    .filter((each) => each.is_job)
    .map(referenceOf)
    .join(',')
  const openJobs = filters?.package === jobs && !filters.category && !filters.state ? jobs : undefined
  const list = (label: string, search: Pick<ServiceFilters, 'category' | 'state' | 'package'>) => {
    const isOpen =
      filters && filters.category === search.category && filters.state === search.state && openJobs === search.package
    return (
      <Link
        key={label}
        to="/o/$org/services"
        params={{ org }}
        search={search}
        activeOptions={{ exact: true }}
        aria-current={isOpen ? 'page' : undefined}
      >
        {label}
      </Link>
    )
  }
  return (
    <>
      <PageHead title="Services" tab={tab} lead={lead} acts={acts} />
      <Tabs label="Services">
        {list('All', {})}
        {Object.entries(kinds)
          .filter(([, categories]) => packages.some(({ category, is_job }) => !is_job && categories.includes(category)))
          .map(([label, categories]) => list(label, { category: categories.join(',') }))}
        {jobs && list('Jobs', { package: jobs })}
        <Link to="/o/$org/stacks" params={{ org }}>
          Stacks
        </Link>
        {list('Recently deleted', { state: 'uninstalled' })}
        {!limit && (
          <Link to="/o/$org/volumes" params={{ org }}>
            Retained volumes
          </Link>
        )}
      </Tabs>
    </>
  )
}
