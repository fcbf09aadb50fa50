/** The search parameters in the catalogue's URL. */
import { type Destination, destinationOf } from '../../../lib/destination'

export interface CatalogueSearch extends Destination {
  q?: string
  /** Shows all publishers of the package with this name. */
  name?: string
  category?: string
  badge?: string[]
  sort?: 'name' | 'newest'
}

const text = (value: unknown): string | undefined => (typeof value === 'string' && value ? value : undefined)

/** Drops unknown parameters and the default order. */
export function readCatalogueSearch(search: Record<string, unknown>): CatalogueSearch {
  const result: CatalogueSearch = destinationOf(search)
  for (const key of ['q', 'name', 'category'] as const) {
    const value = text(search[key])
    if (value) result[key] = value
  }
  const badges = [search.badge].flat().flatMap((each) => text(each) ?? [])
  if (badges.length > 0) result.badge = badges
  if (search.sort === 'newest' || search.sort === 'name') result.sort = search.sort
  return result
}

/** The search with a badge toggled. */
export function withBadge(search: CatalogueSearch, badge: string): CatalogueSearch {
  const now = search.badge ?? []
  const next = now.includes(badge) ? now.filter((each) => each !== badge) : [...now, badge]
  return { ...search, badge: next.length > 0 ? next : undefined }
}
