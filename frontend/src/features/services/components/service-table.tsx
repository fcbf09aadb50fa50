/** Services as a table on desktop and cards on mobile; rows can be selected for bulk actions. */

import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { ServiceSummary, VerdictName } from '../../../api/types'
import { Icon } from '../../../components/icon'
import { PracticeTag } from '../../../components/practice-tag'
import { RestoreButton } from '../../../components/restore-button'
import { Tile } from '../../../components/tile'
import { Since, TextWithTimes } from '../../../components/time'
import { Verdict } from '../../../components/verdict'
import { isActive, operationTitle } from '../../../lib/operations'
import { nextSort, type Sort, type sorts } from '../../../lib/service-filters'
import { absenceText } from '../../../lib/services'
import { useMayChange } from '../../../lib/session'
import { softwareName } from '../../../lib/software'
import { sharedTexts } from '../../../lib/texts'
import { serviceTexts } from '../rules/texts'
import { LabelTags } from './label-tags'
import { RowMenu } from './row-menu'
import { UndoPeriod } from './uninstalled-note'

/** An uninstalled service has no health; that is expected, so it is shown as suspended. */
const verdictOf = (service: ServiceSummary): VerdictName =>
  service.state === 'uninstalled' ? 'suspended' : service.health.verdict

function Reason({ service }: { service: ServiceSummary }): ReactElement | null {
  const { health, operation, id, name } = service
  if (isActive(operation) && operation)
    return <>{operationTitle({ ...operation, subject: { type: 'service', id, name } })}</>
  if (service.restorable_until) return <UndoPeriod service={service} />
  if (service.state === 'uninstalled') return <>{sharedTexts.uninstalled}</>
  if (health.stale) return <TextWithTimes text={`${serviceTexts.stale}${health.reason ? `; ${health.reason}` : ''}`} />
  if (health.verdict === 'healthy' && health.since) return <Since at={health.since} />
  return health.reason ? <TextWithTimes text={health.reason} /> : null
}

function replicas(service: ServiceSummary): string {
  const numbers = Object.values(service.desired.replicas)
  return numbers.length ? String(numbers.reduce((sum, n) => sum + n, 0)) : '–'
}

export interface Selection {
  ids: ReadonlySet<string>
  /** Selects or deselects these services. */
  set: (ids: string[], selected: boolean) => void
}

export interface ServiceTableProps {
  org: string
  services: ServiceSummary[]
  sort: Sort | undefined
  onSort: (sort: Sort | undefined) => void
  /** If omitted, rows cannot be selected. */
  selection?: Selection
}

function Column({
  by,
  sort,
  onSort,
  children,
}: { by: keyof typeof sorts; children: string } & Pick<ServiceTableProps, 'sort' | 'onSort'>): ReactElement {
  const now = sort ?? 'severity'
  const up = now === by
  const sorted = up || now === `-${by}`
  return (
    <th aria-sort={sorted ? (up ? 'ascending' : 'descending') : undefined}>
      <button
        type="button"
        className="sorter"
        aria-label={`Sort by ${children.toLowerCase()}`}
        onClick={() => onSort(nextSort(sort, by))}
      >
        {children}
        {sorted && <Icon name="down" className={up ? '' : 'turned'} />}
      </button>
    </th>
  )
}

export function ServiceTable({ org, services, sort, onSort, selection }: ServiceTableProps): ReactElement {
  const mayChange = useMayChange()
  const order = { sort, onSort }
  const ids = services.map((service) => service.id)
  const all = selection !== undefined && ids.length > 0 && ids.every((id) => selection.ids.has(id))
  return (
    <table className="flat listing">
      <thead>
        <tr>
          {selection && (
            <th className="pick-cell">
              <input
                type="checkbox"
                aria-label="Select all shown"
                checked={all}
                onChange={() => selection.set(ids, !all)}
              />
            </th>
          )}
          <Column by="name" {...order}>
            Service
          </Column>
          <Column by="severity" {...order}>
            Health
          </Column>
          <Column by="cluster" {...order}>
            Cluster
          </Column>
          <th>Package version</th>
          <th>Plan</th>
          <th className="right">Replicas</th>
          <th className="act-cell">
            <span className="vh">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {services.map((service) => (
          <tr key={service.id} data-selected={selection?.ids.has(service.id) || undefined}>
            {selection && (
              <td className="pick-cell">
                <input
                  type="checkbox"
                  aria-label={`Select ${service.name}`}
                  checked={selection.ids.has(service.id)}
                  onChange={(event) => selection.set([service.id], event.target.checked)}
                />
              </td>
            )}
            <td className="name-cell">
              <div className="who">
                <Tile iconUrl={service.package.icon_url} />
                <span className="t">
                  <Link to="/o/$org/services/$id" params={{ org, id: service.id }}>
                    {service.name}
                  </Link>
                  <small>
                    {softwareName(service.package.title, service.server_version)}
                    {service.is_standby && (
                      <>
                        {' '}
                        <span className="tag">standby</span>
                      </>
                    )}
                    {service.namespace !== service.name && <> in {service.namespace}</>}
                    {service.stack && (
                      <>
                        {' '}
                        · part of{' '}
                        <Link to="/o/$org/stacks/$id" params={{ org, id: service.stack.id }}>
                          {service.stack.name}
                        </Link>
                      </>
                    )}
                  </small>
                  <LabelTags labels={service.labels} org={org} />
                </span>
              </div>
            </td>
            <td className="health-cell">
              <Verdict verdict={verdictOf(service)}>{absenceText(service)}</Verdict>
              <div className="small dim break">
                <Reason service={service} />
              </div>
            </td>
            <td className="place-cell">
              {service.cluster.name}
              <PracticeTag cluster={service.cluster} />
            </td>
            <td className="num wide-only">
              <small className="dim">{service.version}</small>
              {service.update && (
                <>
                  {' '}
                  <span className="tag brand">{service.update.version} is available</span>
                </>
              )}
            </td>
            <td className="wide-only">{service.plan}</td>
            <td className="right num wide-only">{replicas(service)}</td>
            <td className="act-cell">
              {service.state === 'present' && <RowMenu service={service} org={org} />}
              {service.restorable_until && mayChange && (
                <RestoreButton small noun="services" subject={service} org={org} />
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
