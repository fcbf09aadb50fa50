/** Search, filters and sorting of the service list; all are stored in the URL. */
import { useQuery } from '@tanstack/react-query'
import type { ReactElement } from 'react'
import { FilterMenu, type FilterOption } from '../../../components/filter-menu'
import { SearchField } from '../../../components/search-field'
import { Verdict, verdictLabels, verdictOrder } from '../../../components/verdict'
import { labelFilter, labelText } from '../../../lib/labels'
import {
  joinValues,
  type MultiValueFilter,
  type ServiceFilters,
  type Sort,
  sorts,
  valuesOf,
} from '../../../lib/service-filters'
import { servicesCount } from '../../../lib/service-totals'
import { totalsQuery } from '../../../lib/services'

const verdicts: FilterOption[] = verdictOrder.map((verdict) => ({
  value: verdict,
  label: verdictLabels[verdict],
  shape: <Verdict verdict={verdict} />,
}))

export function ListFilters({
  org,
  filters,
  choose,
}: {
  org: string
  filters: ServiceFilters
  choose: (change: ServiceFilters) => void
}): ReactElement {
  const totals = useQuery(totalsQuery(org)).data
  const menu = (label: string, key: MultiValueFilter, options: FilterOption[], none?: string) => (
    <FilterMenu
      label={label}
      options={options}
      none={none}
      chosen={valuesOf(filters[key])}
      onChange={(values) => choose({ [key]: joinValues(values) })}
    />
  )
  return (
    <div className="row list-filters">
      <SearchField
        label="Search services"
        placeholder="Name, package, cluster"
        value={filters.q ?? ''}
        onChange={(q) => choose({ q: q || undefined })}
      />
      {menu('Health', 'verdict', verdicts)}
      {menu(
        'Package',
        'package',
        (totals?.packages ?? []).map((each) => ({ value: each.name, label: each.title, count: servicesCount(each) })),
      )}
      {menu(
        'Cluster',
        'cluster',
        (totals?.clusters ?? []).map((each) => ({ value: each.name, label: each.name, count: servicesCount(each) })),
      )}
      {menu(
        'Namespace',
        'namespace',
        (totals?.namespaces ?? []).map((each) => ({ value: each.name, label: each.name, count: each.services })),
      )}
      {menu(
        'Label',
        'label',
        (totals?.labels ?? []).map((each) => ({
          value: labelFilter(each.name, each.value),
          label: labelText(each.name, each.value),
          count: each.services,
        })),
        'No service has a label yet.',
      )}
      <label className="only-s order">
        <span className="vh">Sort by</span>
        <select
          className="in auto"
          value={filters.sort ?? 'severity'}
          onChange={(event) =>
            choose({ sort: event.target.value === 'severity' ? undefined : (event.target.value as Sort) })
          }
        >
          {Object.entries(sorts).map(([value, label]) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
          {filters.sort?.startsWith('-') && (
            <option value={filters.sort}>{sorts[filters.sort.slice(1) as keyof typeof sorts]}, reversed</option>
          )}
        </select>
      </label>
    </div>
  )
}
