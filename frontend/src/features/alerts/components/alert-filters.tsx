/** The alert filters; all are stored in the URL. */
import type { ReactElement } from 'react'
import { FilterMenu } from '../../../components/filter-menu'
import { Icon } from '../../../components/icon'
import { joinValues, valuesOf } from '../../../lib/service-filters'
import { severities, severityLabels } from '../../../lib/severities'
import type { AlertFilters } from '../rules/filters'

export function AlertFiltersRow({
  filters,
  clusters,
  nameOf,
  go,
}: {
  filters: AlertFilters
  clusters: { id: string; name: string }[]
  nameOf: (id: string) => string | undefined
  go: (filters: AlertFilters) => void
}): ReactElement {
  return (
    <div className="row list-filters">
      <FilterMenu
        label="Severity"
        options={severities.map((value) => ({ value, label: severityLabels[value] }))}
        chosen={valuesOf(filters.severity)}
        onChange={(values) => go({ ...filters, severity: joinValues(values) })}
      />
      <FilterMenu
        label="Cluster"
        options={clusters.map(({ id, name }) => ({ value: id, label: name }))}
        chosen={valuesOf(filters.cluster)}
        onChange={(values) => go({ ...filters, cluster: joinValues(values) })}
      />
      {filters.service && (
        <button
          type="button"
          className="chip"
          aria-pressed="true"
          title="Show the alerts of all services"
          onClick={() => go({ ...filters, service: undefined })}
        >
          Only {nameOf(filters.service) ?? 'one service'}
          <Icon name="x" />
        </button>
      )}
    </div>
  )
}
