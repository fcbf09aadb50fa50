/** The service list's filters and sorting in the URL; multiple values are comma-separated. */
import { fromPageUrl, type Query } from '../api/client'

const several = ['verdict', 'cluster', 'package', 'category', 'namespace', 'stack', 'label'] as const
export type MultiValueFilter = (typeof several)[number]
export const sorts = {
  severity: 'Most severe first',
  name: 'Name',
  cluster: 'Cluster',
  package: 'Package',
  age: 'Newest first',
} as const
export type Sort = keyof typeof sorts | `-${keyof typeof sorts}`

export type ServiceFilters = { [key in MultiValueFilter]?: string } & {
  /** Search terms; all must match. */
  q?: string
  state?: 'uninstalled'
  sort?: Sort
}

const word = (value: unknown): string | undefined =>
  typeof value === 'string' && value !== '' ? value : typeof value === 'number' ? String(value) : undefined
const isSort = (value: unknown): value is Sort => typeof value === 'string' && value.replace(/^-/, '') in sorts

/** Parses the filters from the URL, ignoring unknown values. */
export function readServiceFilters(search: Record<string, unknown>): ServiceFilters {
  const found: ServiceFilters = {}
  for (const key of several) if (word(search[key])) found[key] = word(search[key])
  if (word(search.q)) found.q = word(search.q)
  if (search.state === 'uninstalled') found.state = 'uninstalled'
  if (isSort(search.sort) && search.sort !== 'severity') found.sort = search.sort
  return found
}

/** The values of one filter. */
export const valuesOf = (joined: string | undefined): string[] => (joined ? joined.split(',').filter(Boolean) : [])

/** Values joined for the URL; undefined for none. */
export const joinValues = (values: string[]): string | undefined => (values.length > 0 ? values.join(',') : undefined)

/** The API query parameters. */
export function serviceQueryOf({
  q,
  state,
  sort,
  verdict,
  ...chosen
}: ServiceFilters): Query<'/organizations/{org}/services/summaries/'> {
  return {
    ...Object.fromEntries(Object.entries(chosen).map(([key, joined]) => [key, valuesOf(joined)])),
    verdict: fromPageUrl(valuesOf(verdict)),
    q: q ? [q] : [],
    state: state ? [state] : [],
    sort,
  }
}

/** Whether any filter is active; sorting does not count. */
export const isFiltered = ({ sort: _, ...filters }: ServiceFilters): boolean => Object.values(filters).some(Boolean)

/** The sort after a click on a column: by that column, reversed if it already was. */
export function nextSort(now: Sort | undefined, column: keyof typeof sorts): Sort | undefined {
  const next: Sort = (now ?? 'severity') === column ? `-${column}` : column
  return next === 'severity' ? undefined : next
}
